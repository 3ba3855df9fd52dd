// Converts between the CIB and the crmsh configuration syntax, which has one statement for each element.
// An element that the syntax cannot express becomes an `xml` statement. Source: crm(8) and the output of crmsh 4.4.1.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "resmgr/edit/change.hpp"
#include "resmgr/edit/draft.hpp"

namespace relevo::cli::crmsh {

/// The words of one statement, without their quotes.
using Statement = std::vector<std::string>;

/// Returns the statements for the whole configuration, or for the IDs in `only`. Each ends with a newline.
[[nodiscard]] std::string configuration_text(const cib::Document& document, const std::vector<std::string>& only = {});

/// Splits text into statements. Quotes group words, a trailing backslash continues a line, and `#` starts a comment
/// line. Errors: invalid, if a quote is not closed.
Result<std::vector<Statement>> read_statements(std::string_view text);

/// What a statement does if its ID already exists: fail, or replace the element.
/// With `refuse`, properties and defaults are merged into the existing set, and nodes are replaced.
/// With `update`, properties and defaults are merged into the existing set, and all other elements are replaced.
enum class Existing { refuse, replace, update };

/// Expands an agent type to its full name: `IPaddr2` to `ocf:heartbeat:IPaddr2`.
using FindAgent = std::function<std::string(const std::string& type)>;

/// Applies one statement to the draft. If this adds an error to `change.refusals`, discard the draft.
void apply(edit::Draft& draft, const Statement& statement, Existing existing, const FindAgent& find_agent,
           edit::EditResult& change);
/// Returns the keywords that start a statement.
[[nodiscard]] const std::vector<std::string>& statement_names();

}  // namespace relevo::cli::crmsh

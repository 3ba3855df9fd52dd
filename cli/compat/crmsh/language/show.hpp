// Selects objects and writes them as statements or XML, for `configure show`, `save`, `edit` and `filter`.
#pragma once

#include <functional>
#include <string>

#include "cli/compat/crmsh/language/objects.hpp"

namespace relevo::cli::crmsh {

/// Returns the objects that the filters select, or all objects if there is no filter.
/// A filter is a name, `type:TYPE`, `tag:TAG`, `related:NAME`, `changed`, `and` or `or`.
/// `committed` is the configuration without the pending changes. Errors: not_found, invalid.
Result<Elements> select_objects(const cib::Document& document, const cib::Document& committed, const Words& filters);

/// The layout of statements_text().
struct TextStyle {
  bool one_line = false;  ///< write no continuation lines
  bool sorted = true;     ///< sort the objects by type
  /// See ParseContext. An agent gets its full name if its type alone would select another provider.
  std::function<std::string(const std::string& type)> find_provider{};
};

/// Returns a statement for each object. Loading the text gives objects with the same meaning.
[[nodiscard]] std::string statements_text(const cib::Document& document, Elements objects, const TextStyle& style = {});

/// Returns a CIB that contains only these objects.
[[nodiscard]] std::string objects_xml(const cib::Document& document, const Elements& objects);

}  // namespace relevo::cli::crmsh

// Converts one `crm configure` statement to XML. Source: crm(8), and the output of crmsh 4.4.1 and 5.0.
//
// The result is a definition: an object that is not yet part of a configuration. It has only the IDs that the statement
// gives. A group, clone or bundle lists its members as resource_ref elements. load.hpp completes a definition.
#pragma once

#include <functional>
#include <map>
#include <string>

#include "cli/compat/crmsh/language/objects.hpp"

namespace relevo::cli::crmsh {

/// What a statement needs to know about its surroundings.
struct ParseContext {
  Words nodes{};  ///< the targets of a fencing topology that names none
  /// Returns the provider of an OCF agent type. Without this function, the provider is heartbeat.
  std::function<std::string(const std::string& type)> find_provider{};
};

/// Returns the definitions of a statement, which are stored below `storage`. Only `xml` can give more than one.
/// `monitor` gives a resource_ref element that contains the operation. Errors: invalid.
Result<Elements> parse_statement(const Statement& statement, const ParseContext& context, Element storage);

/// Returns the syntax of the arguments of each statement, by keyword.
[[nodiscard]] std::map<std::string, std::string> statement_usages();

}  // namespace relevo::cli::crmsh

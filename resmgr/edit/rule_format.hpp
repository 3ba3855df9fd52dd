// Formats rules in the syntax of pcs. This is the inverse of rule_parser.hpp.
#pragma once

#include <string>

#include <pugixml.hpp>

namespace relevo::edit {

/// Returns a rule or expression in the syntax of the command line, such as `defined x or y eq "a b"`.
[[nodiscard]] std::string rule_as_argument(const pugi::xml_node& condition);
/// Formats one expression without the fields of its duration or date_spec.
/// With `parsable`, each name, value and date is one token of the rule syntax.
[[nodiscard]] std::string expression_text(const pugi::xml_node& expression, bool parsable);
/// Returns the attributes other than `id` as `name=value`, sorted by name.
[[nodiscard]] std::string sorted_attributes_text(const pugi::xml_node& element);

}  // namespace relevo::edit

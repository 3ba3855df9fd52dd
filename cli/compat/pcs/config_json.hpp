// The JSON of pcs 0.12 (--output-format=json) for everything except resources and fencing levels.
#pragma once

#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "cli/compat/pcs/rule_output.hpp"

namespace relevo::cli::pcs {

/// Returns a rule or expression, or null for an empty node.
[[nodiscard]] nlohmann::ordered_json condition_json(const pugi::xml_node& condition, const RuleListing& listing);
/// Returns a set of nvpairs with its options and its rule.
[[nodiscard]] nlohmann::ordered_json nvset_json(const pugi::xml_node& set, const RuleListing& listing);

/// Each of these functions returns the complete output for the given elements, with a final newline.
[[nodiscard]] std::string constraints_json(const std::vector<pugi::xml_node>& constraints, const RuleListing& listing);
[[nodiscard]] std::string defaults_json(const std::vector<pugi::xml_node>& sets, const RuleListing& listing);
[[nodiscard]] std::string properties_json(const std::vector<pugi::xml_node>& sets);
[[nodiscard]] std::string tags_json(const std::vector<pugi::xml_node>& tags);
[[nodiscard]] std::string alerts_json(const pugi::xml_node& alerts);
[[nodiscard]] std::string nodes_json(const pugi::xml_node& nodes);
/// Describes the cluster properties with these names, which must exist.
[[nodiscard]] std::string property_metadata_json(const std::vector<std::string>& names);

}  // namespace relevo::cli::pcs

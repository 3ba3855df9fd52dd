// The pcs commands that recreate a configuration (--output-format=cmd), except resources and fencing levels.
// An element that no command can recreate is omitted with a warning on standard error.
#pragma once

#include <string>
#include <vector>

#include <pugixml.hpp>

namespace relevo::cli::pcs {

/// Returns one command for each constraint, and one for each further rule.
[[nodiscard]] std::string constraint_commands(const std::vector<pugi::xml_node>& constraints);
/// `command` is `resource defaults` or `resource op defaults`.
[[nodiscard]] std::string defaults_commands(const std::string& command, const std::vector<pugi::xml_node>& sets);
/// Omits the properties that the cluster maintains.
[[nodiscard]] std::string property_commands(const pugi::xml_node& set);
/// Returns one command for each tag.
[[nodiscard]] std::string tag_commands(const std::vector<pugi::xml_node>& tags);
/// Returns one command for each alert and each recipient in the alerts section.
[[nodiscard]] std::string alert_commands(const pugi::xml_node& alerts);
/// `command` is `node attribute` or `node utilization`, and `tag` is the element of its sets.
[[nodiscard]] std::string node_commands(const std::string& command, const pugi::xml_node& nodes, const char* tag);

}  // namespace relevo::cli::pcs

// The units that belong to one `systemd:` resource of a service.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace relevo::model {

/// The meta attribute that lists the members of a resource, separated by spaces. The cluster guards, starts, monitors
/// and stops all of them. A resource without it has no start guard.
inline constexpr const char* units_attribute = "relevo-units";
/// The same attribute among the variables of an agent.
inline constexpr const char* units_variable = "CRM_meta_relevo_units";

/// Returns whether the unit starts a service on demand: a socket, a timer or a path unit.
[[nodiscard]] bool is_trigger_unit(std::string_view unit);
/// Returns whether the unit can be a member. Templates, mounts, targets and the cluster's own units cannot.
[[nodiscard]] bool can_be_member(std::string_view unit);
/// Returns the full names of the resource's own unit, followed by those of the other members in `attribute`.
[[nodiscard]] std::vector<std::string> unit_members(std::string_view type, std::string_view attribute);

/// Returns the file that the resource manager rewrites while a package upgrade has stopped the service of a health
/// check.
[[nodiscard]] std::string upgrade_marker(std::string_view check_id);

}  // namespace relevo::model

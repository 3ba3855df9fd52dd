// Reads and changes the units of a service on this node, before and after the cluster manages them.
// In each list of members, the first one is the main unit.
#pragma once

#include <string>
#include <vector>

#include "cli/plans/service/node_protocol.hpp"
#include "cli/plans/service/unit_set.hpp"

namespace relevo::cli::service_command {

/// Returns whether the unit is enabled, and whether it is running. A missing unit is neither.
Result<service::UnitState> unit_state(const std::string& unit);
/// Returns service::find_unit_set() for this node.
Result<service::UnitSet> local_unit_set(const std::string& unit, const std::vector<std::string>& stored);

/// Disables the members, and treats a running copy as `copy` says. Afterward, a probe finds no failure.
Status prepare_units(const std::vector<std::string>& members, service::RunningCopy copy);
/// Removes the guards of the members, which the configuration must no longer list. Then enables and starts those
/// members that were enabled and running.
Status restore_units(const service::NodeUnit& unit);

/// Waits until the resource manager has installed the guards of the members.
Status await_guards(const std::vector<std::string>& members);
/// Waits until the resource manager has released the guards of a main unit. Returns a warning for each that remains.
[[nodiscard]] std::vector<UserMessage> await_release(const std::string& main);
/// Returns why the unit cannot start without a mount, or an empty message if it can.
[[nodiscard]] UserMessage mount_assertion_note(const std::string& main);

}  // namespace relevo::cli::service_command

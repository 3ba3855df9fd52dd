// Reads and changes the state of a unit on this node with systemctl, before and after the cluster manages the unit.
#pragma once

#include <string>
#include <vector>

#include "cli/service/node_protocol.hpp"

namespace relevo::cli::service_command {

/// Returns whether the unit starts at boot, and whether it is running. A missing unit does neither.
Result<service::UnitState> unit_state(const std::string& unit);
/// Returns why disabling the unit would not leave it under the cluster's sole control.
[[nodiscard]] std::vector<UserMessage> control_problems(const std::string& unit);

/// Disables the unit at boot, and treats a running copy as `copy` says. Afterward, a probe finds no failure.
Status prepare_unit(const std::string& unit, service::RunningCopy copy);
/// Enables and starts the unit as far as `previous` says that it was enabled and running.
Status restore_unit(const std::string& unit, service::UnitState previous);

}  // namespace relevo::cli::service_command

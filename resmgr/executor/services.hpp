// Resources that are services of the host (classes systemd, lsb and service): which command does an operation, and what
// its end means in the words of OCF. Nothing is run here. For units of systemd, see unit_operation.hpp.
#pragma once

#include <string>
#include <vector>

#include "resmgr/executor/core.hpp"

namespace relevo::executor {

[[nodiscard]] bool is_service(const Operation& op);
/// Returns false if services have no such task (promote, reload, ...), or if the service's name is a path.
[[nodiscard]] bool is_service_task(const Operation& op);

struct Command {
  std::string program;  ///< its path
  std::vector<std::string> arguments;
};
/// Returns the command for an init script. The class `service` uses it only if systemd has no unit of that name.
/// The program is empty for the class `systemd`, and if is_service_task() is false.
[[nodiscard]] Command command_of(const Operation& op);

/// The end of that command as an agent would have ended.
[[nodiscard]] ChildDone as_agent(ChildDone done, const Operation& op);

}  // namespace relevo::executor

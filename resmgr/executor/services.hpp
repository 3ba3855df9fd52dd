// Resources of the classes systemd, lsb and service: builds the command for an operation and translates its result to
// an OCF code. Nothing is executed here. For systemd units, see unit_operation.hpp.
#pragma once

#include <string>
#include <vector>

#include "resmgr/executor/core.hpp"

namespace relevo::executor {

/// Returns whether the operation has the class `systemd`, `lsb` or `service`.
[[nodiscard]] bool is_service(const Operation& op);
/// Returns false if services have no such task (promote, reload, ...), or if the service's name is a path.
[[nodiscard]] bool is_service_task(const Operation& op);

/// A program to run, and its arguments.
struct Command {
  std::string program;  ///< an absolute path
  std::vector<std::string> arguments;
};
/// Returns the command for an init script. The class `service` uses it only if systemd has no unit of that name.
/// The program is empty for the class `systemd`, and if is_service_task() is false.
[[nodiscard]] Command command_of(const Operation& op);

/// Translates the result of that command into the exit code and exit reason of an OCF agent.
[[nodiscard]] ChildDone to_ocf_result(ChildDone done, const Operation& op);

}  // namespace relevo::executor

// The subcommands of `relevo service` that move, restart, stop and start a service.
#pragma once

#include "cli/support/commands.hpp"

namespace relevo::cli::service_command {

/// Returns `move`, `restart`, `stop` and `start`.
[[nodiscard]] CommandTable lifecycle_commands();

}  // namespace relevo::cli::service_command

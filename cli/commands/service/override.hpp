// The subcommands of `relevo service` that act on the start guards of this host. They work while the cluster is down.
#pragma once

#include "cli/support/commands.hpp"

namespace relevo::cli::service_command {

/// Returns `override` and `release`.
[[nodiscard]] CommandTable guard_commands();

}  // namespace relevo::cli::service_command

// `relevo metrics` and `relevo health`.
#pragma once

#include "cli/support/commands.hpp"

namespace relevo::cli::metrics {

/// Returns the subcommands of `relevo metrics`.
[[nodiscard]] CommandTable commands();
/// Returns the command `relevo health`.
[[nodiscard]] Command health_command();

}  // namespace relevo::cli::metrics

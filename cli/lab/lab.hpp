// `relevo lab`: whole clusters on one machine, in namespaces, with faults on demand. The one header for main.
#pragma once

#include "cli/support/commands.hpp"

namespace relevo::cli::lab {

/// Returns the subcommands of `relevo lab`.
[[nodiscard]] CommandTable commands();
/// Returns the command `relevo demo`.
[[nodiscard]] Command demo_command();

}  // namespace relevo::cli::lab

// `relevo fencing`: sets up, tests and shows fencing, and pauses or resumes watchdog fencing.
#pragma once

#include "cli/support/commands.hpp"

namespace relevo::cli::fencing {

/// Returns the subcommands of `relevo fencing`.
[[nodiscard]] CommandTable commands();

}  // namespace relevo::cli::fencing

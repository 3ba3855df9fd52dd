// `relevo drill`, which tests the failover of a resource on the running cluster.
#pragma once

#include "cli/support/commands.hpp"

namespace relevo::cli::drill {

/// Returns the command `relevo drill`.
[[nodiscard]] Command command();
/// Returns the hidden command that runs in the transient unit of a trial start.
[[nodiscard]] Command sandbox_command();

}  // namespace relevo::cli::drill

// `relevo drill`, which tests the failover of a resource on the running cluster.
#pragma once

#include "cli/support/commands.hpp"

namespace relevo::cli::drill {

/// Returns the command `relevo drill`.
[[nodiscard]] Command command();

}  // namespace relevo::cli::drill

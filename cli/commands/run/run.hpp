// The command `relevo run`, which holds virtual IPs in the foreground.
#pragma once

#include "cli/support/commands.hpp"

namespace relevo::cli::run {

/// Returns the command.
[[nodiscard]] Command command();

}  // namespace relevo::cli::run

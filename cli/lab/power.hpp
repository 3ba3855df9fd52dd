// The verbs that take a host's power or its time away, and give them back.
#pragma once

#include "cli/lab/store.hpp"
#include "cli/support/commands.hpp"

namespace relevo::cli::lab {

/// Every process of the host is stopped.
[[nodiscard]] bool is_paused(const Machine& machine);

/// Returns the commands that power a host off and on, and pause and resume it.
[[nodiscard]] CommandTable power_commands();

}  // namespace relevo::cli::lab

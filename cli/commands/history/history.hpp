// The commands that show the event history and revert configuration changes.
#pragma once

#include "cli/support/commands.hpp"

namespace relevo::cli::history {

/// Returns the command `relevo history`.
[[nodiscard]] Command history_command();
/// Returns the command `relevo undo`.
[[nodiscard]] Command undo_command();

}  // namespace relevo::cli::history

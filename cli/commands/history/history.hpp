// The commands that show the event history and revert configuration changes.
#pragma once

#include <string>
#include <vector>

namespace relevo::cli::history {

/// Implements `relevo history`, which lists configuration changes with their authors, and cluster events.
/// Returns an exit code from exit_codes.hpp.
int show(const std::vector<std::string>& args);
/// Implements `relevo undo`, which reverts the latest change that has not been reverted yet. Returns an exit code.
int undo(const std::vector<std::string>& args);

}  // namespace relevo::cli::history

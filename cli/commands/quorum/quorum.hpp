// The command `relevo quorum`: shows the quorum options, changes the expected votes, and manages the quorum device.
#pragma once

#include "cli/support/commands.hpp"

namespace relevo::cli::quorum {

/// Returns the subcommands other than `status`. That one is an alias of corosync-quorumtool, which cli/main.cpp adds.
[[nodiscard]] CommandTable commands();

}  // namespace relevo::cli::quorum

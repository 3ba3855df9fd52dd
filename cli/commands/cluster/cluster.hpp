// `relevo cluster` and `relevo keygen`: this node's daemons and the cluster's key. The one header for main.
#pragma once

#include <string>
#include <vector>

#include "cli/support/commands.hpp"

namespace relevo::cli::cluster {

/// Returns the subcommands of `relevo cluster` that this module implements, such as start, stop and key.
/// With `is_pcs`, `start`, `stop` and `status` treat a node that runs or is stopped as scripts for pcs expect.
[[nodiscard]] CommandTable commands(bool is_pcs = false);
/// Returns the command `relevo keygen`.
[[nodiscard]] Command keygen_command();
/// Everything after `corosync-keygen`: the options and lines of that program.
int corosync_keygen(const std::vector<std::string>& args);

}  // namespace relevo::cli::cluster

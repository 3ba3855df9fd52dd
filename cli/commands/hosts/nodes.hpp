// `pcs cluster node add|remove`: adds nodes to a running cluster, and removes nodes from it.
#pragma once

#include "cli/support/commands.hpp"

namespace relevo::cli::hosts {

/// Returns the subcommands of `relevo cluster node`.
[[nodiscard]] CommandTable node_commands();

}  // namespace relevo::cli::hosts

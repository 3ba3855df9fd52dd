// `pcs cluster node add|remove`: adds nodes to a running cluster, and removes nodes from it.
#pragma once

#include <string>
#include <vector>

namespace relevo::cli::hosts {

/// Runs the command with the arguments after `node`, and returns the exit code.
int node_main(const std::vector<std::string>& args);

}  // namespace relevo::cli::hosts

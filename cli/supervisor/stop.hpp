// Stops the cluster on this node.
#pragma once

#include "common/base/result.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::supervisor {

/// Returns the resources that the last resource manager did not stop, separated by commas.
[[nodiscard]] std::string left_here(const io::Root& root);

/// Stops the resources and the daemons of this node. Prints the result and returns the exit code.
/// With `if_running`, a cluster that is already stopped is not an error.
int stop_local_node(const io::Root& root, bool if_running);

/// Stops the resources and the resource manager of this node, and leaves the membership daemon running.
[[nodiscard]] Status stop_local_resmgr(const io::Root& root);

}  // namespace relevo::cli::supervisor

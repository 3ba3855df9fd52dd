// Destroys the cluster on this node.
#pragma once

#include "common/io/root.hpp"

namespace relevo::cli::supervisor {

/// Stops the cluster on this node, and moves its files to a backup. Returns the exit code.
int destroy_local_node(const io::Root& root);

}  // namespace relevo::cli::supervisor

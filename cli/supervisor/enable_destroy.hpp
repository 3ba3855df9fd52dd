// The commands that make persistent changes on this node: enabling or disabling the cluster at boot, and destroying it.
#pragma once

#include <string>
#include <vector>

#include "common/io/root.hpp"

namespace relevo::cli::supervisor {

/// Implement `relevo cluster enable` and `disable`. Each returns the exit code.
int enable_main(const std::vector<std::string>& args);
int disable_main(const std::vector<std::string>& args);

/// Stops the cluster on this node, and moves its files to a backup. Returns the exit code.
int destroy_local_node(const io::Root& root);

}  // namespace relevo::cli::supervisor

// `relevo cluster stop`.
#pragma once

#include <string>
#include <vector>

#include "common/io/root.hpp"

namespace relevo::cli::supervisor {

int stop_main(const std::vector<std::string>& args);

/// Stops the resources and the daemons of this node. Prints the result and returns the exit code.
/// With `if_running`, a cluster that is already stopped is not an error.
int stop_local_node(const io::Root& root, bool if_running);

}  // namespace relevo::cli::supervisor

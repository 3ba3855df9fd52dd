// `node standby|unstandby|maintenance|unmaintenance`: what a node may do, for maintenance work.
#pragma once

#include "cli/compat/pcs/arguments.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::pcs {

/// Arguments: [NODE...]. Without a node, the command applies to this node, or with --all to every node.
Status set_node_mode(const Arguments& arguments);

}  // namespace relevo::cli::pcs

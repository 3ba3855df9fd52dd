// `pcs resource restart`, `failcount`, `cleanup`, `refresh` and `debug-*`, which concern the state of resources.
#pragma once

#include "cli/compat/pcs/arguments.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::pcs {

/// Arguments: RESOURCE [NODE]. NODE is allowed only for a clone or bundle.
Status resource_restart(Arguments arguments);
/// Arguments: [show [RESOURCE] [node=NODE] [operation=ACTION [interval=TIME]]] | reset [RESOURCE] [node=NODE]
Status resource_failcount(Arguments arguments);
/// Arguments: [RESOURCE] [node=NODE]. Clears the failures, or with `refresh` the whole operation history.
Status resource_cleanup(Arguments arguments, bool refresh);

/// Arguments: debug-start|debug-stop|debug-monitor|debug-promote|debug-demote RESOURCE.
/// Runs the agent on this node, bypassing the cluster, and returns the agent's exit code.
int resource_debug(Arguments arguments);

}  // namespace relevo::cli::pcs

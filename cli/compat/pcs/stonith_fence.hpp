// `pcs stonith fence`, `confirm` and `history`.
#pragma once

#include "cli/compat/pcs/arguments.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::pcs {

/// Arguments: NODE. Reboots the node, or with --off powers it off.
Status fence_node(const Arguments& arguments);
/// Arguments: NODE. Tells the cluster that the node is off. The user must type its name again, or give --force.
Status confirm_fenced(const Arguments& arguments);
/// Arguments: [show [NODE] | cleanup [NODE] | update]. `cleanup` removes the failed attempts.
Status fence_history(Arguments arguments);

}  // namespace relevo::cli::pcs

// `pcs resource relocate`: shows or performs the moves that the scheduler would make without resource stickiness.
#pragma once

#include "cli/compat/pcs/arguments.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::pcs {

/// Arguments: show|dry-run|run [RESOURCE...] | clear
Status resource_relocate(Arguments arguments);

}  // namespace relevo::cli::pcs

// `pcs resource enable` and `disable`, which `pcs stonith` also offers.
#pragma once

#include "cli/compat/pcs/arguments.hpp"

namespace relevo::cli::pcs {

/// Arguments: RESOURCE...
Status resource_enable(const Arguments& arguments);
/// Runs `disable` or `safe-disable`. Arguments: RESOURCE...
Status resource_disable(const Arguments& arguments);

}  // namespace relevo::cli::pcs

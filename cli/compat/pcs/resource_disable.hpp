// `pcs resource disable` and `safe-disable`.
#pragma once

#include "cli/compat/pcs/arguments.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::pcs {

/// Arguments: RESOURCE... With `safe` or --safe, the command fails if other resources would be affected.
/// With --no-strict, it fails only if they would stop. --force skips this check. --simulate only shows the effect.
Status resource_disable(const Arguments& arguments, bool safe);

}  // namespace relevo::cli::pcs

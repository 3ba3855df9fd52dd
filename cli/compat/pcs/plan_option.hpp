// Decides whether a pcs command accepts --plan.
#pragma once

#include "cli/compat/pcs/arguments.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::pcs {

/// Fails if --plan is set and the command has an effect that cannot be previewed, such as fencing a node.
/// `arguments.words` must still start with the name of the command.
Status check_plan_option(const Arguments& arguments);

}  // namespace relevo::cli::pcs

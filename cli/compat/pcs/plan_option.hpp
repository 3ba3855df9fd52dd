// Decides whether a pcs command accepts --plan.
#pragma once

#include "cli/compat/pcs/arguments.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::pcs {

/// Fails if --plan is set and the command has an effect that cannot be previewed, such as fencing a node.
/// `arguments.words` must still start with the name of the command.
Status check_plan_option(const Arguments& arguments);

/// Returns whether the effect of a command is something other than a change to the CIB.
[[nodiscard]] bool acts_outside_cib(const std::vector<std::string>& typed);

}  // namespace relevo::cli::pcs

// Checks and defaults that apply to fence devices only.
#pragma once

#include "cli/verbs/agent.hpp"
#include "cli/verbs/change.hpp"
#include "cli/verbs/pairs.hpp"

namespace relevo::cli::verbs {

/// Returns the meta attributes of a new fence device, with `provides=unfencing` added if the agent's metadata declares
/// `on` as both automatic and on_target. A value that the user has given is kept.
[[nodiscard]] Pairs with_unfencing(Pairs meta, const AgentFacts& facts);

/// Reports in `change` the `pcmk_*` values that the cluster cannot use, and the parameters that have no effect.
void check_fence_parameters(const Asked& asked, const Pairs& parameters, Change& change);

}  // namespace relevo::cli::verbs

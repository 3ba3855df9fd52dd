// Checks and defaults that apply to fence devices only.
#pragma once

#include "resmgr/edit/agent.hpp"
#include "resmgr/edit/change.hpp"
#include "resmgr/edit/pairs.hpp"

namespace relevo::edit {

/// Returns the meta attributes of a new fence device, with `provides=unfencing` added if the agent's metadata declares
/// `on` as both automatic and on_target. A value that the user has given is kept.
[[nodiscard]] Pairs with_unfencing(Pairs meta, const AgentMetadata& metadata);

/// Warns if fencing is enabled and an edit deletes or disables the last fence device.
void warn_if_no_fence_device_remains(const cib::Document& before, const cib::Document& after, EditResult& change);

/// Reports in `change` the `pcmk_*` values that the cluster cannot use, and the parameters that have no effect.
void check_fence_parameters(const EditContext& context, const Pairs& parameters, EditResult& change);

}  // namespace relevo::edit

// Validates the instance attributes of a resource against the agent's metadata.
#pragma once

#include "resmgr/edit/agent.hpp"
#include "resmgr/edit/change.hpp"
#include "resmgr/edit/pairs.hpp"

namespace relevo::edit {

/// Adds forceable errors for unknown parameters, and for values of unique parameters that another resource with the
/// same agent uses. If `is_new` is set, all required parameters must also be present, and no value may be empty.
/// Otherwise `parameters` are changes to `resource`, which must not remove a required parameter.
void check_parameters(const EditContext& context, const std::string& resource, const Agent& agent,
                      const AgentMetadata& metadata, const Pairs& parameters, bool is_new, EditResult& change);

}  // namespace relevo::edit

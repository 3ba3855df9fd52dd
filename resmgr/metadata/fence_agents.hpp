// Provides the parameters that are valid for a fence device.
#pragma once

#include "resmgr/edit/agent.hpp"

namespace relevo::metadata {

/// Returns the agent's own parameters, together with the options that the cluster defines for every fence device.
/// Errors: not_found, if the agent is not installed or prints no metadata.
Result<edit::AgentMetadata> fence_agent_metadata(const edit::Agent& agent);

}  // namespace relevo::metadata

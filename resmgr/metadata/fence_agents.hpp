// Provides the parameters that are valid for a fence device.
#pragma once

#include "resmgr/edit/agent.hpp"
#include "resmgr/edit/pairs.hpp"
#include "resmgr/metadata/catalogue.hpp"

namespace relevo::metadata {

/// Returns the agent's own parameters, together with the options that the cluster defines for every fence device.
/// Errors: not_found, if the agent is not installed or prints no metadata.
Result<edit::AgentMetadata> fence_agent_metadata(const edit::Agent& agent);

/// Runs the `validate-all` action of a fence agent, which checks the parameters without fencing a node.
/// Errors: not_found, if the agent is not an installed program; timeout; invalid, if a parameter has a line break.
Result<RunResult> validate_fence_parameters(const std::string& type, const edit::Pairs& parameters);

}  // namespace relevo::metadata

// Provides the parameters that are valid for a fence device.
#pragma once

#include "cli/verbs/agent.hpp"

namespace relevo::cli::lowlevel {

/// Returns the agent's own parameters, together with the options that the cluster defines for every fence device.
/// Errors: not_found, if the agent is not installed or prints no metadata.
Result<verbs::AgentFacts> ask_fence_agent(const verbs::Agent& agent);

}  // namespace relevo::cli::lowlevel

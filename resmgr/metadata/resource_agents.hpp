// The agents on this machine: their full names, and what they say of themselves.
#pragma once

#include <string>

#include "common/base/result.hpp"
#include "resmgr/edit/agent.hpp"
#include "resmgr/edit/pairs.hpp"

namespace relevo::metadata {

/// The full name for what was typed; a bare type is looked up among the providers, ours first.
/// Errors: not_found `Unable to find agent 'X', try specifying its full name`; unsupported class.
Result<edit::Agent> resolve_agent(const std::string& typed);
/// Asks the agent. Errors: `Agent 'X' is not installed or does not provide valid metadata: REASON`.
Result<edit::AgentMetadata> ask_agent(const edit::Agent& agent);

/// Lets the agent judge the parameters that a resource shall have. Errors: what it says against them.
/// Encrypted values are decrypted with the keys below `root`.
Status validate_by_agent(const edit::Agent& agent, const std::string& resource, const edit::Pairs& parameters,
                         const std::string& root = {});

}  // namespace relevo::metadata

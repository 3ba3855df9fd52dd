// Rejects resources that work under Pacemaker but not under Relevo. resmgr/model/unsupported_agents has the list.
//
// A running cluster refuses them unless --force is given. A file only gets a warning, because it may be for Pacemaker.
#pragma once

#include "cli/verbs/agent.hpp"
#include "cli/verbs/change.hpp"
#include "cli/verbs/pairs.hpp"

namespace relevo::cli::verbs {

/// Reports in `change` if no resource with this agent can work.
void check_agent_is_supported(const Asked& asked, const Agent& agent, Change& change);
/// Reports in `change` each parameter that keeps the resource from working.
void check_parameters_are_supported(const Asked& asked, const Agent& agent, const Pairs& parameters, Change& change);

}  // namespace relevo::cli::verbs

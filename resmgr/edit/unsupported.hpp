// Rejects resources that work under Pacemaker but not under Relevo. resmgr/model/unsupported_agents has the list.
//
// A running cluster refuses them unless --force is given. A file only gets a warning, because it may be for Pacemaker.
#pragma once

#include "resmgr/edit/agent.hpp"
#include "resmgr/edit/change.hpp"
#include "resmgr/edit/pairs.hpp"

namespace relevo::edit {

/// Reports in `change` if no resource with this agent can work.
void check_agent_is_supported(const EditContext& context, const Agent& agent, EditResult& change);
/// Reports in `change` each parameter that keeps the resource from working.
void check_parameters_are_supported(const EditContext& context, const Agent& agent, const Pairs& parameters,
                                    EditResult& change);

}  // namespace relevo::edit

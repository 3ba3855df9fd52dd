// The checks that the pcs commands for resources and fence devices make in addition to those of resmgr/edit.
#pragma once

#include <string>

#include "cli/compat/pcs/arguments.hpp"
#include "resmgr/edit/create.hpp"
#include "resmgr/edit/update.hpp"

namespace relevo::cli::pcs {

/// Returns the metadata of a resource agent or a fence agent.
Result<edit::AgentMetadata> load_agent_metadata(const edit::Agent& agent);

/// Checks remote and guest nodes and the host list of a fence device, and implements --agent-validation.
/// Does nothing if `change` already has an error.
void check_new_resource(const edit::EditContext& context, const Arguments& arguments, const edit::NewResource& wanted,
                        edit::EditResult& change);
/// Makes the same checks for a change to the resource `id`.
void check_resource_update(const edit::EditContext& context, const Arguments& arguments, const std::string& id,
                           const edit::Update& wanted, edit::EditResult& change);

}  // namespace relevo::cli::pcs

// `pcs stonith list` and `describe`: show the fence agents installed on this host.
#pragma once

#include "cli/compat/pcs/arguments.hpp"
#include "common/base/result.hpp"
#include "resmgr/metadata/fence_agents.hpp"

namespace relevo::cli::pcs {

using metadata::fence_agent_metadata;

/// Arguments: [FILTER]. --nodesc omits the descriptions.
Status list_fence_agents(Arguments arguments);
/// Arguments: AGENT. --full includes deprecated parameters and the options that all fence devices accept.
Status describe_fence_agent(const Arguments& arguments);

}  // namespace relevo::cli::pcs

// `pcs resource list`, `describe`, `standards`, `providers` and `agents`: show the agents installed on this host.
#pragma once

#include "cli/compat/pcs/arguments.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::pcs {

/// Arguments: [FILTER]. --nodesc omits the descriptions.
Status resource_list(Arguments arguments);
/// Arguments: AGENT. --full includes deprecated parameters.
Status resource_describe(Arguments arguments);
/// Runs `standards`, `providers` or `agents`. Arguments for agents: [STANDARD[:PROVIDER]].
Status resource_names(Arguments arguments);

}  // namespace relevo::cli::pcs

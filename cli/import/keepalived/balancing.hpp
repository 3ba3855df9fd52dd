// Load balancing (`virtual_server`) in an imported configuration. Relevo does not implement load balancing.
// The cluster runs keepalived as a clone, with a configuration that contains only the blocks that it needs for that.
#pragma once

#include <string>
#include <vector>

#include "cli/import/keepalived/plan.hpp"
#include "cli/session/session.hpp"
#include "resmgr/edit/draft.hpp"

namespace relevo::cli::keepalived {

/// Returns the blocks that load balancing needs, as the text of a separate keepalived.conf.
/// Returns an empty string if there is no load balancing, or if the text is too long for a resource parameter.
[[nodiscard]] std::string load_balancing_config(const std::vector<Statement>& statements);
/// Configures the load balancing clone on each node whose file has load balancing.
/// Removes the clone of an earlier import if no file has load balancing.
void set_balancing(edit::Draft& draft, const ImportPlan& plan);
/// Returns the names of the nodes on which the load balancing clone should be active but is not.
[[nodiscard]] std::vector<std::string> nodes_missing_load_balancer(const session::Session& session,
                                                                   const ImportPlan& plan);

}  // namespace relevo::cli::keepalived

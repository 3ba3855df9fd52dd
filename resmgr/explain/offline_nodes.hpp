// Warns about the effects of a configuration change on the nodes that are offline.
#pragma once

#include <vector>

#include "common/base/local_time.hpp"
#include "common/base/result.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::explain {

/// Returns whether a node of the configuration is not online. This is much faster than offline_node_warnings().
[[nodiscard]] bool has_offline_node(const cib::Document& document);

/// Returns a warning for each offline node that misses the enabling of fencing, and for each one that is fenced because
/// the change ends the maintenance of resources that it has left running.
[[nodiscard]] std::vector<UserMessage> offline_node_warnings(const cib::Document& before, const cib::Document& after,
                                                             LocalTime now);

}  // namespace relevo::explain

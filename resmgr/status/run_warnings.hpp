// The warnings of the status that only a node of `relevo run` has. Such a node serves no web UI.
#pragma once

#include "resmgr/status/cluster_view.hpp"

namespace relevo::status {

/// Names the files that are not in effect, and the addresses that other hosts hold. Says how to continue if the
/// partition has too few nodes for quorum.
void put_run_warnings(ClusterView& cluster, const cib::Document& document);

}  // namespace relevo::status

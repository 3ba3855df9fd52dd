// The warnings of the status that only a node of `relevo run` has. Such a node serves no web UI.
#pragma once

#include "resmgr/status/cluster_view.hpp"

namespace relevo::status {

/// Says how to continue if the partition has too few nodes for quorum.
void put_run_quorum_warning(ClusterView& cluster, const cib::Document& document);

}  // namespace relevo::status

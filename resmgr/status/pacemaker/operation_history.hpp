// Adds the operation history to the status model. Only cluster_status.cpp uses it.
#pragma once

#include <pugixml.hpp>

#include "resmgr/status/pacemaker/cluster_status.hpp"

namespace relevo::status {

/// Sets `history`, `failed` and `refused_probes`. The resources and the fail counts must be set already.
void add_operation_history(ClusterStatus& status, const scheduler::ClusterState& cluster,
                           const pugi::xml_node& status_section);

}  // namespace relevo::status

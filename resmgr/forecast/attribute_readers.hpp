// Finds the resources whose placement or settings depend on a node attribute.
#pragma once

#include <map>
#include <set>
#include <string>

#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::forecast {

/// Resources by the name of a node attribute.
using AttributeReaders = std::map<std::string, std::set<scheduler::ResourceIndex>>;

/// Returns the resources that read each attribute through a rule, a colocation or node-health-strategy.
[[nodiscard]] AttributeReaders attribute_readers(const scheduler::ClusterState& cluster);

/// Returns the IDs of the enabled primitives in `resources`, and of those that can move or stop with them.
[[nodiscard]] std::set<std::string> with_dependents(const scheduler::ClusterState& cluster,
                                                    const std::set<scheduler::ResourceIndex>& resources);

}  // namespace relevo::forecast

// Decides on which nodes a resource may be probed.
#pragma once

#include <algorithm>
#include <optional>
#include <vector>

#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::scheduler {

/// Evaluates the `resource-discovery` settings of location constraints.
class DiscoveryRules {
 public:
  explicit DiscoveryRules(const ClusterState& cluster) : cluster_(cluster), by_resource_(cluster.resources.size()) {
    for (const Location& location : cluster.locations) by_resource_[location.resource].push_back(&location);
  }
  /// Returns whether the resource may be probed on the node. The constraints of its parents count too.
  /// If any constraint is `exclusive`, only nodes with an exclusive constraint are probed.
  [[nodiscard]] bool allows_probe(ResourceIndex resource, NodeIndex node) const {
    bool exclusive = false;
    Discovery here = Discovery::always;  // The last constraint that names the node decides.
    for (std::optional<ResourceIndex> r = resource; r; r = cluster_.resources[*r].parent)
      for (const Location* location : by_resource_[*r]) {
        const bool has = std::any_of(location->scores.begin(), location->scores.end(),
                                     [&](const NodeScore& score) { return score.node == node; });
        if (has) here = location->discovery;
        exclusive |= location->discovery == Discovery::exclusive;
      }
    return here != Discovery::never && (!exclusive || here == Discovery::exclusive);
  }

 private:
  const ClusterState& cluster_;
  Table<ResourceIndex, std::vector<const Location*>> by_resource_;
};

}  // namespace relevo::scheduler

// Tracks the load and the free capacity of the nodes while resources are placed.
#pragma once

#include <string_view>
#include <utility>
#include <vector>

#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::scheduler {

/// Utilization values by name: the free capacity of a node, or the requirements of a resource.
using Utilization = std::vector<std::pair<std::string_view, int>>;

/// Adds `more` to `to`. Each sum saturates at the limits of int.
void add_utilization(Utilization& to, const Utilization& more);

/// The load and the capacity of each node. Use a copy to try placements without making them.
class NodeUsage {
 public:
  /// Starts with empty nodes.
  explicit NodeUsage(const ClusterState& cluster);

  /// Returns true if capacity limits placement, which is the case unless placement-strategy is `default`.
  [[nodiscard]] bool limits_placement() const { return limits_placement_; }
  /// Returns the number of instances that have been placed on the node so far.
  [[nodiscard]] int load(NodeIndex node) const { return nodes_[node].load; }
  /// Returns true if the node has enough of each capacity left, or if capacity does not limit placement.
  /// A capacity that the node does not define is 0.
  [[nodiscard]] bool fits(NodeIndex node, const Utilization& needed) const;
  /// Works like fits(), but counts the reserved capacity as used.
  [[nodiscard]] bool fits_beside_reserved(NodeIndex node, const Utilization& needed) const;
  /// Compares free capacity. Each utilization attribute is one point for the node that has more of it. The result is
  /// positive if `a` has more points.
  [[nodiscard]] int compare_free(NodeIndex a, NodeIndex b) const;

  /// Adds one instance to the node's load, and subtracts its utilization from the free capacity.
  void occupy(NodeIndex node, const Utilization& used);
  /// Reserves capacity for a held instance until the placement reaches that instance.
  void reserve(NodeIndex node, const Utilization& used);
  /// Ends a reservation that reserve() has made, and occupies the node instead.
  void occupy_reserved(NodeIndex node, const Utilization& used);

 private:
  struct Usage {
    int load = 0;
    Utilization free;
    Utilization reserved;  ///< The utilization of held instances that is not yet subtracted from `free`.
  };

  Table<NodeIndex, Usage> nodes_;
  bool limits_placement_;
};

}  // namespace relevo::scheduler

// Decides which nodes can run resources and which are fenced. For remote, guest and bundle nodes, both depend on the
// placement of their connections.
#pragma once

#include "resmgr/scheduler/placement/placement.hpp"

namespace relevo::scheduler {

/// Returns whether the node is available for resources. A remote, guest or bundle node becomes available when its
/// connection has been placed.
[[nodiscard]] inline bool is_available(const ClusterState& cluster, const Assignments& assignments, NodeIndex node) {
  const auto& row = cluster.nodes[node];
  if (row.standby || row.maintenance || row.shutdown || row.unclean) return false;
  if (row.kind == NodeKind::cluster) return row.online && !row.pending;
  return row.connection && assignments[*row.connection].assigned;
}

/// Returns true if the configuration and the quorum state allow this partition to fence the node.
[[nodiscard]] bool can_be_fenced(const ClusterState& cluster, NodeIndex node);

/// Returns true if resources on the node can be neither stopped nor recovered by fencing in this plan.
[[nodiscard]] bool is_unrecoverable(const ClusterState& cluster, const Assignments& assignments, NodeIndex node);

/// Decides which nodes are available and which are fenced. All resources must have been placed.
[[nodiscard]] Table<NodeIndex, NodeDecision> decide_nodes(const ClusterState& cluster, const Assignments& assignments);

}  // namespace relevo::scheduler

// Decides whether a node can be recovered, and whether it is fenced.
#include "resmgr/scheduler/placement/node_status.hpp"

#include <algorithm>
#include <vector>

#include "resmgr/scheduler/placement/resource_queries.hpp"

namespace relevo::scheduler {

bool can_be_fenced(const ClusterState& cluster, NodeIndex node) {
  if (cluster.options.maintenance || !cluster.can_fence) return false;
  if (cluster.quorum || cluster.options.no_quorum == QuorumPolicy::ignore) return true;
  // Without quorum, only a node of this partition may be fenced.
  const auto& row = cluster.nodes[node];
  return row.online && (row.kind != NodeKind::remote || cluster.options.fence_remote_without_quorum);
}

bool is_unrecoverable(const ClusterState& cluster, const Assignments& assignments, NodeIndex node) {
  const auto& row = cluster.nodes[node];
  // A remote node that may have active resources and gets no connection can be recovered only by fencing.
  const bool is_disconnected =
      row.fence_cause == FenceCause::may_be_active && row.connection && !assignments[*row.connection].assigned;
  if (row.unclean || is_disconnected ? !can_be_fenced(cluster, node) : row.pending) return true;
  if (row.kind == NodeKind::cluster || !row.container) return false;
  // A guest or bundle node is out of reach if its host is. Comparing the kinds ends the recursion even if the history
  // shows a container as active inside itself.
  const auto& active = cluster.instances[*row.container].active;
  return std::any_of(active.begin(), active.end(), [&](HistoryIndex r) {
    return cluster.nodes[cluster.histories[r].node].kind < row.kind &&
           is_unrecoverable(cluster, assignments, cluster.histories[r].node);
  });
}

Table<NodeIndex, NodeDecision> decide_nodes(const ClusterState& cluster, const Assignments& assignments) {
  Table<NodeIndex, NodeDecision> decisions(cluster.nodes.size());
  std::vector<bool> is_known(cluster.nodes.size()), runs_something(cluster.nodes.size());
  for (const auto& history : cluster.histories) is_known[history.node.value] = true;
  for (const auto& instance : cluster.instances)
    for (const auto r : instance.active) runs_something[cluster.histories[r].node.value] = true;
  for (const auto n : cluster.nodes.indexes()) {
    const auto& node = cluster.nodes[n];
    auto& decision = decisions[n];
    decision.available = is_available(cluster, assignments, n);
    decision.fence = node.unclean && can_be_fenced(cluster, n);
    decision.cause = node.fence_cause;
    decision.subject = node.fence_subject;
    // A remote node is also fenced if resources may be active on it and its connection cannot be started, because
    // nothing else can stop them.
    if (node.kind != NodeKind::remote || !cluster.can_fence || !node.connection) continue;
    const auto& assignment = assignments[*node.connection];
    const auto& connection = cluster.instances[*node.connection];
    const bool wanted =
        !connection.surplus && !is_disabled(cluster, connection.resource) && is_managed(cluster, *node.connection);
    const bool will_connect =
        assignment.assigned && (assignment.blocker == StartBlocker::none || !connection.active.empty());
    const bool may_run_something = runs_something[n.value] || (!is_known[n.value] && !connection.active.empty());
    // Disabling an active connection stops the node's resources first, so it needs no fencing. That is impossible if
    // the connection is already down.
    const bool is_disconnected = decision.cause == FenceCause::may_be_active;
    if (decision.fence || will_connect || !(wanted || is_disconnected) || !may_run_something) continue;
    decision.fence = cluster.quorum || cluster.options.no_quorum == QuorumPolicy::ignore;
    decision.cause = FenceCause::connection_lost;
    decision.subject = node.connection;
  }
  return decisions;
}

}  // namespace relevo::scheduler

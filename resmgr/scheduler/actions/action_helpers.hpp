// Helpers for the files that build actions: action constructors and node reachability.
#pragma once

#include "resmgr/scheduler/actions/actions.hpp"

namespace relevo::scheduler {

/// Returns an action that targets a node.
inline Action action(Task task, NodeIndex node, Because because) {
  Action result;
  result.task = task;
  result.node = node.value;
  result.because = because;
  return result;
}

/// Returns an action for an instance on a node.
inline Action action(Task task, InstanceIndex instance, NodeIndex node, Because because = {}) {
  Action result = action(task, node, because);
  result.resource = instance.value;
  return result;
}

/// Returns true if the node is online, or if this plan starts its connection.
inline bool is_reachable(const SchedulingContext& ctx, NodeIndex n) {
  const Node& node = ctx.cluster.nodes[n];
  return node.online || (node.connection && ctx.changes[running_state(*node.connection)].begins);
}

}  // namespace relevo::scheduler

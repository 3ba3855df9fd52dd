// Helpers for the steps_*.cpp files: action constructors, node reachability and the resource-discovery rules.
#pragma once

#include <algorithm>

#include "resmgr/scheduler/steps.hpp"

namespace relevo::scheduler {

/// Returns an action that targets a node.
inline Action action(Task task, NodeIndex node, Because because) {
  Action made;
  made.task = task;
  made.node = node.value;
  made.because = because;
  return made;
}

/// Returns an action for an instance on a node.
inline Action action(Task task, InstanceIndex instance, NodeIndex node, Because because = {}) {
  Action made = action(task, node, because);
  made.resource = instance.value;
  return made;
}

/// Returns true if the node is online, or if this plan starts its connection.
inline bool is_reachable(const Decided& d, NodeIndex n) {
  const Node& node = d.facts.nodes[n];
  return node.online || (node.connection && d.courses[running_state(*node.connection)].begins);
}

/// Evaluates the `resource-discovery` settings of location constraints.
class Discoveries {
 public:
  explicit Discoveries(const Facts& facts) : facts_(facts), by_resource_(facts.resources.size()) {
    for (const Location& location : facts.locations) by_resource_[location.resource].push_back(&location);
  }
  /// Returns whether the resource may be probed on the node. The constraints of its parents count too.
  /// If any constraint is `exclusive`, only nodes with an exclusive constraint are probed.
  [[nodiscard]] bool allow(ResourceIndex resource, NodeIndex node) const {
    bool exclusive = false;
    Discovery here = Discovery::always;  // The last constraint that names the node decides.
    for (std::optional<ResourceIndex> r = resource; r; r = facts_.resources[*r].parent)
      for (const Location* location : by_resource_[*r]) {
        const bool has = std::any_of(location->scores.begin(), location->scores.end(),
                                     [&](const NodeScore& score) { return score.node == node; });
        if (has) here = location->discovery;
        exclusive |= location->discovery == Discovery::exclusive;
      }
    return here != Discovery::never && (!exclusive || here == Discovery::exclusive);
  }

 private:
  const Facts& facts_;
  Table<ResourceIndex, std::vector<const Location*>> by_resource_;
};

}  // namespace relevo::scheduler

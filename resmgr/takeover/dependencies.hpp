// Finds the nodes on which a primitive may run, and the primitives that must be active before it can start.
#pragma once

#include <map>
#include <set>

#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::takeover {

/// Returns whether the resource is a configured primitive other than a fence device or a part of a bundle.
[[nodiscard]] bool is_service(const scheduler::Resource& resource);
/// Returns whether a trial can start the resource: a systemd unit, a virtual IP or a health check.
[[nodiscard]] bool supports_trial(const scheduler::Resource& resource);
/// Returns whether an instance of the primitive is active on the node, or has an operation pending there.
[[nodiscard]] bool is_in_use_on(const scheduler::ClusterState& cluster, scheduler::ResourceIndex primitive,
                                scheduler::NodeIndex node);

/// The mandatory relations between resources. `cluster` must outlive the object.
class Dependencies {
 public:
  using Resources = std::set<scheduler::ResourceIndex>;
  explicit Dependencies(const scheduler::ClusterState& cluster);

  /// Returns the primitives that this one needs through groups, orders and colocations, directly or indirectly.
  [[nodiscard]] Resources prerequisites(scheduler::ResourceIndex primitive) const;
  /// Returns whether the primitive must start after `other`, and on the same node.
  [[nodiscard]] bool is_ordered_and_colocated(scheduler::ResourceIndex primitive, scheduler::ResourceIndex other) const;
  /// Returns false if the constraints exclude the node. Temporary states, such as standby and failures, do not count.
  [[nodiscard]] bool may_run_on(scheduler::ResourceIndex primitive, scheduler::NodeIndex node) const;

 private:
  using Edges = std::map<scheduler::ResourceIndex, Resources>;
  void add_edge(Edges& edges, scheduler::ResourceIndex dependent, scheduler::ResourceIndex primary) const;
  void add_order(const scheduler::Order& order);
  static Resources reachable(const Edges& edges, scheduler::ResourceIndex from);

  const scheduler::ClusterState& cluster_;
  Edges needs_, same_node_;
  Edges after_, with_;  ///< the mandatory orders and colocations, including those of groups
  std::set<std::pair<scheduler::ResourceIndex, scheduler::NodeIndex>> banned_, enabled_;  ///< by top-level resource
};

}  // namespace relevo::takeover

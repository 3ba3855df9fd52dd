// Base scores: the score of each resource on each node from the configuration and the status alone, before colocations
// apply.
#pragma once

#include <vector>

#include "resmgr/scheduler/input/cluster_state.hpp"
#include "resmgr/scheduler/scores/score_log.hpp"

namespace relevo::scheduler {

/// The scores of one resource on all nodes, indexed by NodeIndex.
using NodeScores = std::vector<ScoreSum>;

/// The base scores of all resources.
struct BaseScores {
  /// The scores of each resource. A group, clone or bundle has its own row, which counts once for all its children.
  /// The row of an anonymous clone's primitive includes the bans from the failures of all its instances.
  Table<ResourceIndex, NodeScores> scores;
  /// Additional scores for single instances of a clone or bundle: stickiness, and for unique instances also the bans
  /// from failures.
  Table<InstanceIndex, std::vector<NodeScore>> of_instances;
  /// The scores of location constraints for the promoted role. A row is empty if the resource has no such constraint.
  Table<ResourceIndex, NodeScores> promotion;
  std::vector<Contribution> contributions;  ///< All of the above with their causes, for the score log.
};

/// Computes the base scores.
[[nodiscard]] BaseScores compute_base_scores(const ClusterState& cluster);

/// Returns whether the primitive can run on this kind of node.
///
/// Bundle nodes run only primitives that are configured in bundles, and those run nowhere else. Fence devices,
/// connections and the virtual machines of guest nodes run only on cluster nodes.
[[nodiscard]] bool can_run_on_node_kind(const ClusterState& cluster, ResourceIndex resource, NodeIndex node);

}  // namespace relevo::scheduler

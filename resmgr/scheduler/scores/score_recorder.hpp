// Collects the contributions to the score log while resources are placed.
#pragma once

#include <optional>
#include <utility>
#include <vector>

#include "resmgr/scheduler/scores/score_log.hpp"

namespace relevo::scheduler {

/// Collects contributions in the order in which they are made. Recording a contribution changes no placement.
class ScoreRecorder {
 public:
  /// Starts with the contributions in `initial`.
  explicit ScoreRecorder(const ClusterState& cluster, std::vector<Contribution> initial = {})
      : cluster_(cluster), contributions_(std::move(initial)) {}

  /// Records a contribution, unless its score is 0.
  void add(const Contribution& contribution) {
    if (contribution.score.value != 0) contributions_.push_back(contribution);
  }

  /// Records -INFINITY for the instance on each node for which `is_banned` returns true.
  template <class Test>
  void ban_where(InstanceIndex instance, ScoreCause because, std::optional<ResourceIndex> other,
                 const Test& is_banned) {
    const Instance& row = cluster_.instances[instance];
    for (const NodeIndex n : cluster_.nodes.indexes())
      if (is_banned(n))
        add({row.resource, n, ScoreKind::allocation, because, Score(-Score::infinity), row.number, other, 0});
  }

  /// Records that the instance cannot be placed on any node, regardless of its scores.
  void ban_everywhere(InstanceIndex instance, std::optional<ResourceIndex> other) {
    ban_where(instance, ScoreCause::unavailable, other, [](NodeIndex) { return true; });
  }

  /// Records that a group member or a part of a replica is banned from all nodes except the `node` of its `primary`.
  void ban_except(InstanceIndex dependent, ResourceIndex primary, NodeIndex node) {
    ban_where(dependent, ScoreCause::primary, primary, [&](NodeIndex n) { return n != node; });
  }

  /// Returns the recorded contributions.
  [[nodiscard]] std::vector<Contribution> finish() && { return std::move(contributions_); }

 private:
  const ClusterState& cluster_;
  std::vector<Contribution> contributions_;
};

}  // namespace relevo::scheduler

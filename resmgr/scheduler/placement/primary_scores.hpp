// Computes how a primary that has been placed affects the scores of its dependents.
#pragma once

#include <vector>

#include "resmgr/scheduler/placement/assignment_table.hpp"
#include "resmgr/scheduler/placement/node_chooser.hpp"
#include "resmgr/scheduler/scores/base_scores.hpp"
#include "resmgr/scheduler/scores/score_recorder.hpp"

namespace relevo::scheduler {

/// Translates the assignments of a primary into scores for a dependent.
class PrimaryScores {
 public:
  PrimaryScores(const ClusterState& cluster, const BaseScores& base_scores, const AssignmentTable& assignments,
                const NodeChooser& chooser)
      : cluster_(cluster), base_scores_(base_scores), assignments_(assignments), chooser_(chooser) {}

  /// Adds the effect of the colocation `cause` to the scores of its dependent. `log` can be null.
  /// A finite score is ignored if it would leave the dependent without any node.
  void apply(NodeScores& scores, ColocationIndex cause, ScoreRecorder* log) const;
  /// Returns, by node, whether the primary is placed there. With `node-attribute`, all nodes with its value count.
  [[nodiscard]] std::vector<bool> primary_nodes(const Colocation& colocation) const;

 private:
  /// Returns, by node, whether the resource is placed there in the role. With `complete`, a group counts only where all
  /// its members are placed. Otherwise its first member is enough.
  [[nodiscard]] std::vector<bool> nodes_of(ResourceIndex resource, Role role, bool complete) const;

  const ClusterState& cluster_;
  const BaseScores& base_scores_;
  const AssignmentTable& assignments_;
  const NodeChooser& chooser_;
};

}  // namespace relevo::scheduler

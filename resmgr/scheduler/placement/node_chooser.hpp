// Chooses the best node for a set of totals, and breaks ties.
#pragma once

#include <optional>
#include <vector>

#include "resmgr/scheduler/placement/assignment_table.hpp"
#include "resmgr/scheduler/placement/node_usage.hpp"
#include "resmgr/scheduler/scores/base_scores.hpp"

namespace relevo::scheduler {

/// Options for breaking ties between equal totals.
struct TieBreakOptions {
  bool keep_instances =
      false;  ///< Nodes that both have an active instance are compared by name, not by load or capacity.
  bool by_free_capacity = false;  ///< The node with the most free capacity wins, regardless of placement-strategy.
};

/// Returns, by node, whether the instance counts as active there for breaking ties.
[[nodiscard]] std::vector<bool> tie_break_nodes(const ClusterState& cluster, InstanceIndex instance);

/// Compares the nodes. A node is allowed if it is available, has a total of 0 or more, and has the needed capacity.
class NodeChooser {
 public:
  /// `usage` is that of `assignments`, or a copy that includes tentative placements.
  NodeChooser(const ClusterState& cluster, const AssignmentTable& assignments, const NodeUsage& usage)
      : strategy_(cluster.options.strategy), assignments_(assignments), usage_(usage) {}

  /// Returns true if at least one node is allowed.
  [[nodiscard]] bool has_allowed_node(const NodeScores& scores, const Utilization& needed = {}) const;
  /// Returns the allowed node if there is exactly one.
  [[nodiscard]] std::optional<NodeIndex> only_allowed_node(const NodeScores& scores) const;
  /// Returns the best allowed node. `present` marks the nodes on which the resource counts as active.
  [[nodiscard]] std::optional<NodeChoice> best_node(const NodeScores& scores, const std::vector<bool>& present,
                                                    const Utilization& needed, TieBreakOptions tie_break = {}) const;

 private:
  [[nodiscard]] bool is_allowed(NodeIndex node, Score score, const Utilization& needed) const {
    return score >= Score(0) && assignments_.is_available(node) && usage_.fits(node, needed);
  }
  /// Returns the criterion by which node `a` is better than node `b`, or nothing if `b` is better.
  [[nodiscard]] std::optional<Decision> is_better(NodeIndex a, Score score_a, NodeIndex b, Score score_b,
                                                  const std::vector<bool>& present, TieBreakOptions tie_break) const;

  Strategy strategy_;
  const AssignmentTable& assignments_;
  const NodeUsage& usage_;
};

}  // namespace relevo::scheduler

// Computes the totals of a resource from its base scores, its children and its colocations.
#pragma once

#include <vector>

#include "resmgr/scheduler/placement/assignment_table.hpp"
#include "resmgr/scheduler/placement/colocation_graph.hpp"
#include "resmgr/scheduler/placement/node_chooser.hpp"
#include "resmgr/scheduler/placement/placement_queue.hpp"
#include "resmgr/scheduler/placement/primary_scores.hpp"
#include "resmgr/scheduler/scores/base_scores.hpp"
#include "resmgr/scheduler/scores/score_recorder.hpp"

namespace relevo::scheduler {

/// Propagates scores through groups and colocations.
///
/// A primary is placed before its dependents. Its totals include their weighted preferences, and its node then
/// determines their scores.
///
/// The last-node rule applies throughout. The preferences of a dependent, and colocations with a finite score, can
/// change which node is chosen. They are ignored if they would leave the resource without any node.
///
/// A method that gets a null `log` records nothing.
class ScoreCalculator {
 public:
  /// By ResourceIndex: whether the resource is already included in a sum. This ends cycles and prevents double
  /// counting.
  using Visited = std::vector<bool>;

  ScoreCalculator(const ClusterState& cluster, const BaseScores& base_scores, const ColocationGraph& colocations,
                  const PlacementQueue& queue, const AssignmentTable& assignments, const NodeChooser& chooser,
                  const PrimaryScores& primary_scores)
      : cluster_(cluster),
        base_scores_(base_scores),
        colocations_(colocations),
        queue_(queue),
        assignments_(assignments),
        chooser_(chooser),
        primary_scores_(primary_scores) {}

  /// Returns the totals of a resource: its base scores plus those of its children and the effects of its colocations.
  [[nodiscard]] NodeScores totals(ResourceIndex resource, ScoreRecorder* log) const;
  /// Returns the totals without dependents and optional colocations. For a clone, these decide where an instance may
  /// run at all. The omitted preferences only rank those nodes.
  [[nodiscard]] NodeScores totals_without_dependents(ResourceIndex resource) const;
  /// Returns the totals of each member of a top-level group. Each includes the preferences of the later members.
  /// A member that chooses a node also gets the scores and colocations of the group itself.
  [[nodiscard]] std::vector<NodeScores> group_totals(ResourceIndex group, ScoreRecorder& log) const;
  /// Returns the base scores of the resource's parents plus the effects of their mandatory colocations.
  [[nodiscard]] NodeScores parent_scores(ResourceIndex part) const;
  /// Returns the weighted preferences of the dependent of one colocation. It skips the further dependents that are
  /// marked in `visited`, and marks those that it includes.
  [[nodiscard]] NodeScores dependent_scores(ColocationIndex colocation, Visited& visited, ScoreRecorder& log) const;

 private:
  /// The position of a recursive call in the search that started at the resource being placed.
  struct Search {
    Visited& visited;
    int depth = 0;             ///< The number of colocations that lead to this resource.
    bool is_optional = false;  ///< At least one of those colocations has a finite score.
  };

  [[nodiscard]] NodeScores total_scores(ResourceIndex resource, Search search, ScoreRecorder* log) const;
  /// Returns the totals of each group member, without the scores of the group itself.
  [[nodiscard]] std::vector<NodeScores> member_totals(ResourceIndex group, Search search, ScoreRecorder* log) const;
  /// Adds the effects of the resource's placed primaries and the preferences of its unplaced dependents.
  void add_colocations(NodeScores& scores, ResourceIndex resource, Search search, ScoreRecorder* log) const;
  /// Adds the weighted preferences of a dependent to the scores of its primary.
  void add_dependent_scores(NodeScores& scores, ColocationIndex cause, Search search, ScoreRecorder* log) const;
  /// Adds `other` weighted by `score`, unless the last-node rule prevents it. `prototype` is the template for the
  /// recorded contributions.
  void add_weighted(NodeScores& scores, const NodeScores& other, Score score, Contribution prototype,
                    ScoreRecorder* log) const;

  const ClusterState& cluster_;
  const BaseScores& base_scores_;
  const ColocationGraph& colocations_;
  const PlacementQueue& queue_;
  const AssignmentTable& assignments_;
  const NodeChooser& chooser_;
  const PrimaryScores& primary_scores_;
};

}  // namespace relevo::scheduler

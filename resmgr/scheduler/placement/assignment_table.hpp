// Holds the assignments while resources are placed, and keeps the usage of the nodes consistent with them.
#pragma once

#include <optional>

#include "resmgr/scheduler/placement/node_status.hpp"
#include "resmgr/scheduler/placement/node_usage.hpp"
#include "resmgr/scheduler/placement/placement.hpp"
#include "resmgr/scheduler/scores/base_scores.hpp"
#include "resmgr/scheduler/scores/score_recorder.hpp"

namespace relevo::scheduler {

/// A chosen node and the criterion that selected it.
struct NodeChoice {
  NodeIndex node;
  Decision decided_by = Decision::only_node;
};

/// The assignments made so far. Only this class changes an Assignment or the usage of a node.
class AssignmentTable {
 public:
  /// Records the current state of each instance. It also fixes the held instances on their nodes, because all other
  /// placements must work around them. `log` receives the bans that follow from assignments.
  AssignmentTable(const ClusterState& cluster, ScoreRecorder& log);

  /// Returns the assignment of an instance.
  [[nodiscard]] const Assignment& operator[](InstanceIndex instance) const { return assignments_[instance]; }
  /// Returns the load and the free capacity of the nodes.
  [[nodiscard]] const NodeUsage& usage() const { return usage_; }
  /// Returns whether the node is available, given the connections that have been placed so far.
  [[nodiscard]] bool is_available(NodeIndex node) const {
    return scheduler::is_available(cluster_, assignments_, node);
  }

  /// Decides an instance that is held or cannot run regardless of scores. Returns false if the scores must decide.
  /// Call it once for each instance, before assign() or leave_unassigned().
  bool decide_without_scores(InstanceIndex instance);
  /// Assigns the instance to a node, and adds it to the node's load and utilization.
  void assign(InstanceIndex instance, NodeChoice choice, ResourceIndex chosen_by);
  /// Leaves the instance without a node.
  void leave_unassigned(InstanceIndex instance, Outcome outcome,
                        std::optional<ResourceIndex> because_of = std::nullopt);
  /// Gives the instance the promoted role, unless it is held or has no node.
  void promote(InstanceIndex instance);
  /// Counts an instance toward the load and the utilization of a node that it is not assigned to.
  void count_unassigned(NodeIndex node, const Utilization& used) { usage_.occupy(node, used); }

  /// Completes and returns the assignments. All resources must have been placed.
  [[nodiscard]] Assignments finish(const BaseScores& base_scores) &&;

 private:
  void hold(InstanceIndex instance, Outcome outcome);
  [[nodiscard]] const Resource& resource_of(InstanceIndex instance) const {
    return cluster_.resources[cluster_.instances[instance].resource];
  }

  const ClusterState& cluster_;
  ScoreRecorder& log_;
  Assignments assignments_;
  NodeUsage usage_;
};

}  // namespace relevo::scheduler

// Records the node and the role of each instance.
#include "resmgr/scheduler/placement/assignment_table.hpp"

#include <utility>

#include "resmgr/scheduler/placement/preconditions.hpp"
#include "resmgr/scheduler/placement/resource_queries.hpp"
#include "resmgr/scheduler/scores/instance_scores.hpp"

namespace relevo::scheduler {

AssignmentTable::AssignmentTable(const ClusterState& cluster, ScoreRecorder& log)
    : cluster_(cluster), log_(log), assignments_(cluster.instances.size()), usage_(cluster) {
  for (const auto i : cluster_.instances.indexes()) {
    const auto& instance = cluster_.instances[i];
    auto& assignment = assignments_[i];
    if (instance.active.empty()) continue;
    const auto& history = cluster_.histories[instance.active.front()];
    assignment.current =
        instance.migration && !instance.migration->incomplete ? instance.migration->target : history.node;
    assignment.current_role = history.role;
    if (const auto outcome = hold_reason(cluster_, assignments_, i)) hold(i, *outcome);
  }
}

/// Keeps an active instance on its current node, in its current role.
void AssignmentTable::hold(InstanceIndex instance, Outcome outcome) {
  const auto& row = cluster_.instances[instance];
  auto& assignment = assignments_[instance];
  assignment.outcome = outcome;
  assignment.assigned = assignment.current;
  assignment.assigned_role = assignment.current_role;
  // The instance keeps its capacity on every node where it may be active, whatever its priority.
  for (const auto r : row.active) usage_.reserve(cluster_.histories[r].node, resource_of(instance).utilization);
  log_.add({row.resource, *assignment.current, ScoreKind::allocation, ScoreCause::held, Score(Score::infinity),
            row.number, std::nullopt, 0});
  if (is_disabled(cluster_, row.resource)) log_.ban_everywhere(instance, std::nullopt);
}

bool AssignmentTable::decide_without_scores(InstanceIndex instance) {
  if (const auto& assignment = assignments_[instance]; assignment.is_held() && assignment.assigned) {
    usage_.occupy_reserved(*assignment.assigned, resource_of(instance).utilization);
    return true;
  }
  const auto outcome = exclusion_reason(cluster_, instance);
  if (outcome) leave_unassigned(instance, *outcome);
  return outcome.has_value();
}

void AssignmentTable::assign(InstanceIndex instance, NodeChoice choice, ResourceIndex chosen_by) {
  auto& assignment = assignments_[instance];
  const auto& resource = resource_of(instance);
  assignment.assigned = choice.node;
  assignment.decided_by = choice.decided_by;
  assignment.assigned_role = resource.has_roles() ? Role::unpromoted : Role::started;
  assignment.outcome = Outcome::best;
  assignment.chosen_by = chosen_by;
  assignment.blocker = start_blocker(cluster_, assignments_, instance);
  usage_.occupy(choice.node, resource.utilization);
}

void AssignmentTable::leave_unassigned(InstanceIndex instance, Outcome outcome,
                                       std::optional<ResourceIndex> because_of) {
  auto& assignment = assignments_[instance];
  assignment.assigned = std::nullopt;
  assignment.assigned_role = Role::stopped;
  assignment.outcome = outcome;
  assignment.because_of = because_of;
  const auto& row = cluster_.instances[instance];
  // If the scores do not explain why the instance has no node, the score log gets a ban on all nodes with the reason.
  const bool regardless_of_scores = outcome == Outcome::surplus || outcome == Outcome::primary_stopped ||
                                    outcome == Outcome::member_stopped || outcome == Outcome::failed ||
                                    is_disabled(cluster_, row.resource);
  if (regardless_of_scores) log_.ban_everywhere(instance, because_of);
}

void AssignmentTable::promote(InstanceIndex instance) {
  auto& assignment = assignments_[instance];
  if (assignment.assigned && !assignment.is_held()) assignment.assigned_role = Role::promoted;
}

Assignments AssignmentTable::finish(const BaseScores& base_scores) && {
  for (const auto i : cluster_.instances.indexes()) {
    auto& assignment = assignments_[i];
    // If the instance is active on several nodes and is assigned to one of them, that one is its current node.
    for (const auto r : cluster_.instances[i].active)
      if (assignment.assigned == cluster_.histories[r].node && !cluster_.instances[i].migration) {
        assignment.current = assignment.assigned;
        assignment.current_role = cluster_.histories[r].role;
      }
    assignment.must_leave = assignment.current && assignment.assigned && assignment.current != assignment.assigned &&
                            instance_base_score(cluster_, base_scores, i, *assignment.current).score() < Score(0);
  }
  return std::move(assignments_);
}

}  // namespace relevo::scheduler

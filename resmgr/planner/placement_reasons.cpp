// Translates the criterion that selected each node into a stable ID from `model::placement_reasons`.
#include "resmgr/planner/placement_reasons.hpp"

#include <set>

#include "resmgr/model/placement_reason.hpp"

namespace relevo::planner {
namespace {

/// Returns the ID for a criterion. It is empty if the resource stays on its node or no criterion is known.
std::string_view reason_id(scheduler::Decision decision) {
  switch (decision) {
    case scheduler::Decision::only_node:
      return model::only_eligible.id;
    case scheduler::Decision::score:
      return model::highest_score.id;
    case scheduler::Decision::capacity:
      return model::most_capacity.id;
    case scheduler::Decision::load:
      return model::least_load.id;
    case scheduler::Decision::name:
      return model::first_by_name.id;
    case scheduler::Decision::none:
    case scheduler::Decision::runs_there:
      break;
  }
  return {};
}

/// Returns the resources whose node is determined by another one: mandatory dependents and the later members of groups.
std::set<scheduler::ResourceIndex> dependents_in(const scheduler::ClusterState& cluster) {
  std::set<scheduler::ResourceIndex> dependents;
  for (const auto& colocation : cluster.colocations)
    if (colocation.score.is_plus_infinity()) dependents.insert(colocation.dependent);
  for (const auto index : cluster.resources.indexes()) {
    const auto& group = cluster.resources[index];
    if (group.kind != scheduler::ResourceKind::group) continue;
    bool is_dependent = dependents.contains(index);
    for (const auto member : group.children) {
      if (is_dependent) dependents.insert(member);
      is_dependent = is_dependent || group.collocated;
    }
  }
  return dependents;
}

}  // namespace

void record_placement_reasons(const scheduler::ClusterState& cluster, const scheduler::Plan& scheduled, Plan& plan) {
  const auto dependents = dependents_in(cluster);
  std::vector<std::string_view> choices(scheduled.resources.size());
  for (const auto& placement : scheduled.placements) {
    const auto& instance = cluster.instances[scheduler::InstanceIndex(placement.resource)];
    if (instance.name.find(':') != std::string_view::npos) continue;  // Clone instances (`A:0`) get no reason.
    const bool is_dependent =
        placement.decided_by == scheduler::Decision::only_node && dependents.contains(instance.resource);
    choices[placement.resource] = is_dependent ? model::colocated.id : reason_id(placement.decided_by);
  }
  for (Action& action : plan.actions)
    if (const auto& own = scheduled.actions[action.id]; own.task == scheduler::Task::start)
      action.placement_reason = choices[own.resource];
}

}  // namespace relevo::planner

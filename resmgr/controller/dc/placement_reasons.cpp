// Translates the criterion that selected each node into a stable ID from `model::placement_reasons`.
#include "resmgr/controller/dc/placement_reasons.hpp"

#include <set>

#include "resmgr/model/instance_name.hpp"
#include "resmgr/model/placement_reason.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::controller {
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

std::vector<std::string_view> placement_reasons_of(const scheduler::ClusterState& cluster,
                                                   const scheduler::Plan& plan) {
  const auto dependents = dependents_in(cluster);
  std::vector<std::string_view> choices(plan.resources.size());
  for (const auto& placement : plan.placements) {
    const auto& instance = cluster.instances[scheduler::InstanceIndex(placement.resource)];
    if (model::has_instance_number(instance.name)) continue;
    const bool is_dependent =
        placement.decided_by == scheduler::Decision::only_node && dependents.contains(instance.resource);
    choices[placement.resource] = is_dependent ? model::colocated.id : reason_id(placement.decided_by);
  }
  return choices;
}

}  // namespace relevo::controller

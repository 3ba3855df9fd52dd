// Sums the utilization of a resource, its children and its mandatory dependents.
#include "resmgr/scheduler/placement/required_capacity.hpp"

#include <vector>

#include "resmgr/scheduler/placement/resource_queries.hpp"

namespace relevo::scheduler {
namespace {

/// Returns the utilization of the resource and of its dependents that are not marked in `visited`.
/// `depth` is the number of colocations that lead to the resource.
Utilization sum_utilization(const PlacementContext& ctx, ResourceIndex resource, std::vector<bool>& visited,
                            int depth) {
  visited[resource.value] = true;
  const auto& row = ctx.cluster.resources[resource];
  Utilization all;
  if (is_disabled(ctx.cluster, resource)) return all;
  if (row.kind == ResourceKind::primitive) all = row.utilization;
  for (const auto child : row.children) add_utilization(all, sum_utilization(ctx, child, visited, depth));
  if (depth >= max_colocation_depth) return all;
  for (const auto c : ctx.colocations.dependents_of(resource)) {
    const auto& colocation = ctx.cluster.colocations[c];
    const auto dependent = top_of(ctx.cluster, colocation.dependent);
    const bool same_node = colocation.score.is_plus_infinity() && colocation.node_attribute.empty();
    if (same_node && !ctx.queue.is_placed(dependent) && !visited[dependent.value])
      add_utilization(all, sum_utilization(ctx, dependent, visited, depth + 1));
  }
  return all;
}

}  // namespace

Utilization capacity_without_dependents(const PlacementContext& ctx, ResourceIndex resource) {
  if (!ctx.assignments.usage().limits_placement()) return {};
  std::vector<bool> all_visited(ctx.cluster.resources.size(), true);
  return sum_utilization(ctx, resource, all_visited, 0);
}

Utilization capacity_with_dependents(const PlacementContext& ctx, ResourceIndex resource) {
  if (!ctx.assignments.usage().limits_placement()) return {};
  std::vector<bool> visited(ctx.cluster.resources.size());
  return sum_utilization(ctx, resource, visited, 0);
}

}  // namespace relevo::scheduler

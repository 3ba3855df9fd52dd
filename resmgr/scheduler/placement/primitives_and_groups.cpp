// Chooses a node for a primitive, and for each member of a group.
#include "resmgr/scheduler/placement/primitives_and_groups.hpp"

#include <optional>

#include "resmgr/scheduler/placement/required_capacity.hpp"
#include "resmgr/scheduler/placement/resource_queries.hpp"

namespace relevo::scheduler {

void place_primitive(const PlacementContext& ctx, ResourceIndex primitive) {
  const auto& cluster = ctx.cluster;
  const auto instance = cluster.resources[primitive].instances[0];
  // A resource on an unreachable node stays there, but it already counts towards the node that it will move to.
  const bool moves_later =
      ctx.assignments[instance].outcome == Outcome::held_pending && !is_disabled(cluster, primitive);
  if (ctx.assignments.decide_without_scores(instance) && !moves_later) return;
  const auto scores = ctx.calculator.totals(primitive, moves_later ? nullptr : &ctx.log);
  const auto here = tie_break_nodes(cluster, instance);
  // Prefer a node that also has capacity for the mandatory dependents. If there is none, the primitive alone must fit.
  auto node = ctx.chooser.best_node(scores, here, capacity_with_dependents(ctx, primitive));
  if (!node && ctx.assignments.usage().limits_placement())
    node = ctx.chooser.best_node(scores, here, cluster.resources[primitive].utilization, {.by_free_capacity = true});
  if (moves_later) {
    if (node) ctx.assignments.count_unassigned(node->node, cluster.resources[primitive].utilization);
    return;
  }
  // A half-finished live migration is completed unless another node has a strictly higher total.
  if (const auto& migration = cluster.instances[instance].migration; node && migration && migration->incomplete) {
    const auto target = migration->target;
    if (ctx.assignments.is_available(target) && scores[target.value].score() >= scores[node->node.value].score())
      node = NodeChoice{target, Decision::runs_there};
  }
  if (node)
    ctx.assignments.assign(instance, *node, primitive);
  else
    ctx.assignments.leave_unassigned(instance,
                                     ctx.chooser.has_allowed_node(scores) ? Outcome::no_capacity : Outcome::no_node);
}

void place_group(const PlacementContext& ctx, ResourceIndex group) {
  const auto& cluster = ctx.cluster;
  const auto& row = cluster.resources[group];
  const auto member_scores = ctx.calculator.group_totals(group, ctx.log);
  if (member_scores.empty()) return;
  const auto first = row.children[0];
  std::optional<ResourceIndex> stopped;  // The member without a node that keeps the later ones stopped.
  std::optional<NodeIndex> group_node;   // The node of the last placed member.
  for (std::uint32_t i = 0; i < row.children.count; ++i) {
    const auto member = row.children[i];
    const auto instance = cluster.resources[member].instances[0];
    const bool decided = ctx.assignments.decide_without_scores(instance);
    const auto& assignment = ctx.assignments[instance];
    if (group_node && row.collocated && (!decided || assignment.assigned))
      ctx.log.ban_except(instance, row.children[i - 1], *group_node);
    if (decided) {
      if (assignment.assigned)
        group_node = assignment.assigned;
      else if (!stopped)
        stopped = member;
      continue;
    }
    if (stopped && row.collocated) {
      ctx.assignments.leave_unassigned(instance, Outcome::member_stopped, stopped);
      continue;
    }
    const auto here = tie_break_nodes(cluster, instance);
    std::optional<NodeChoice> node;
    if (group_node && row.collocated) {
      auto scores = member_scores[i];
      for (std::uint32_t n = 0; n < scores.size(); ++n)
        if (n != group_node->value) scores[n].add(Score(-Score::infinity));
      node = ctx.chooser.best_node(scores, here, cluster.resources[member].utilization);
    } else {
      // Prefer a node that has capacity for the whole group. If there is none, this member alone must fit.
      node =
          i == 0 ? ctx.chooser.best_node(member_scores[i], here, capacity_with_dependents(ctx, group)) : std::nullopt;
      if (!node)
        node = ctx.chooser.best_node(member_scores[i], here, cluster.resources[member].utilization,
                                     {.by_free_capacity = true});
    }
    if (node) {
      ctx.assignments.assign(instance, *node, first);
      group_node = node->node;
    } else {
      ctx.assignments.leave_unassigned(instance, Outcome::no_node);
      stopped = member;
    }
  }
  for (const auto member : row.children)
    if (const auto instance = cluster.resources[member].instances[0]; ctx.assignments[instance].assigned)
      ctx.log.ban_where(instance, ScoreCause::unavailable, group,
                        [&](NodeIndex n) { return !ctx.assignments.is_available(n); });
}

}  // namespace relevo::scheduler

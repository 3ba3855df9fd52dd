// Records the scores of single clone instances. Placement decides for a clone as a whole, but users and scripts read
// scores per instance, so this file adds them to the score log afterwards.
#include <algorithm>
#include <optional>
#include <vector>

#include "resmgr/scheduler/placement/clones.hpp"
#include "resmgr/scheduler/scores/instance_scores.hpp"

namespace relevo::scheduler {

void log_instance_scores(const PlacementContext& ctx, ResourceIndex clone,
                         const std::vector<ResourceIndex>& primitives) {
  const auto& cluster = ctx.cluster;
  const auto first = primitives.front();
  const auto log_score = [&](ResourceIndex resource, NodeIndex node, ScoreCause because, Score score,
                             std::optional<std::uint32_t> instance, ResourceIndex other) {
    ctx.log.add({resource, node, ScoreKind::allocation, because, score, instance, other, 0});
  };
  // The first primitive gets the scores of its parents, and each group member gets those of the later members.
  for (const auto n : cluster.nodes.indexes()) {
    for (std::optional at = cluster.resources[first].parent; at; at = cluster.resources[*at].parent)
      log_score(first, n, ScoreCause::parent, ctx.base_scores.scores[*at][n.value].score(), std::nullopt, *at);
    for (std::size_t p = 0; p < primitives.size(); ++p)
      for (std::size_t before = 0; before < p; ++before)
        log_score(primitives[before], n, ScoreCause::member, ctx.base_scores.scores[primitives[p]][n.value].score(),
                  std::nullopt, primitives[p]);
  }
  // Record the instances as if they had been placed one by one, highest score first. Each has -INFINITY on the nodes
  // that earlier ones have filled.
  std::vector<InstanceIndex> order;
  for (const auto i : cluster.resources[first].instances)
    if (ctx.assignments[i].assigned) order.push_back(i);
  const auto assigned_score = [&](InstanceIndex i) {
    return instance_score(cluster, ctx.base_scores, i, *ctx.assignments[i].assigned);
  };
  std::stable_sort(order.begin(), order.end(),
                   [&](InstanceIndex a, InstanceIndex b) { return assigned_score(a) > assigned_score(b); });
  std::vector<std::uint32_t> taken(cluster.nodes.size());
  for (const auto i : order) {
    const auto node = *ctx.assignments[i].assigned;
    const auto instance = cluster.instances[i].number;
    ctx.log.ban_where(i, ScoreCause::occupied, clone,
                      [&](NodeIndex n) { return taken[n.value] >= cluster.resources[clone].clone.node_max; });
    ++taken[node.value];
    for (std::size_t p = 0; p < primitives.size(); ++p) {
      const auto part = cluster.resources[primitives[p]].instances[instance];
      ctx.log.ban_where(part, ScoreCause::unavailable, clone,
                        [&](NodeIndex n) { return !ctx.assignments.is_available(n); });
      if (p > 0 && ctx.assignments[part].assigned) ctx.log.ban_except(part, primitives[p - 1], node);
      for (std::size_t before = 0; before < p; ++before)
        for (const auto& [n, score] : ctx.base_scores.of_instances[part])
          log_score(primitives[before], n, ScoreCause::member, score, instance, primitives[p]);
      if (cluster.resources[primitives[p]].clone.promotable)
        log_score(first, node, ScoreCause::agent, positive_agent_score(cluster, part, node), instance, primitives[p]);
    }
  }
}

}  // namespace relevo::scheduler

// Computes the totals of a clone, and runs the steps that place and promote its instances.
#include "resmgr/scheduler/placement/clones.hpp"

#include <utility>

#include "resmgr/scheduler/placement/promotion.hpp"
#include "resmgr/scheduler/scores/instance_scores.hpp"

namespace relevo::scheduler {
namespace {

/// Adds the positive promotion scores to the allocation scores, so that instances go where they can be promoted.
void add_agent_scores(const PlacementContext& ctx, ResourceIndex clone, const std::vector<ResourceIndex>& primitives,
                      NodeScores& scores) {
  for (const auto p : primitives) {
    const auto& instances = ctx.cluster.resources[p].instances;
    if (instances.empty()) continue;  // clone-max=0
    for (std::uint32_t n = 0; n < scores.size(); ++n) {
      const auto score = positive_agent_score(ctx.cluster, instances[0], NodeIndex(n));
      scores[n].add(score);
      ctx.log.add({clone, NodeIndex(n), ScoreKind::allocation, ScoreCause::agent, score, std::nullopt, p, 0});
    }
  }
}

/// Returns the stickiness of the active instances, by node. A node on which the base score of the clone is negative is
/// banned, so that stickiness cannot keep an instance there.
NodeScores clone_stickiness(const PlacementContext& ctx, ResourceIndex clone,
                            const std::vector<ResourceIndex>& primitives) {
  NodeScores stickiness(ctx.cluster.nodes.size()), base = ctx.calculator.parent_scores(primitives.front());
  for (std::size_t n = 0; n < base.size(); ++n) {
    for (const auto p : primitives) base[n].add(ctx.base_scores.scores[p][n]);
    if (base[n].score() < Score(0)) stickiness[n].add(Score(-Score::infinity));
  }
  // A node can have several instances of a unique clone, so place_unique_instances() adds their stickiness one by one.
  if (ctx.cluster.resources[clone].clone.unique) return stickiness;
  for (const auto p : primitives)
    for (const auto i : ctx.cluster.resources[p].instances)
      for (const auto& [node, score] : ctx.base_scores.of_instances[i]) stickiness[node.value].add(score);
  return stickiness;
}

}  // namespace

void place_clone(const PlacementContext& ctx, ResourceIndex clone) {
  const auto primitives = primitives_of(ctx.cluster, clone);
  if (primitives.empty()) return;
  const auto& options = ctx.cluster.resources[clone].clone;
  CloneTotals totals{ctx.calculator.totals(clone, &ctx.log), ctx.calculator.totals_without_dependents(clone)};
  if (options.promotable && !options.unique) add_agent_scores(ctx, clone, primitives, totals.with_dependents);
  const auto stickiness = clone_stickiness(ctx, clone, primitives);
  for (std::size_t n = 0; n < stickiness.size(); ++n) {
    totals.with_dependents[n].add(stickiness[n]);
    totals.without_dependents[n].add(stickiness[n]);
  }
  if (options.unique)
    place_unique_instances(ctx, clone, primitives, totals);
  else
    place_anonymous_instances(ctx, clone, primitives, std::move(totals));
  log_instance_scores(ctx, clone, primitives);
  if (options.promotable) promote_instances(ctx, clone);
}

}  // namespace relevo::scheduler

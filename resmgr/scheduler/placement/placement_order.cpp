// Ranks the top-level resources by priority. If they compete for capacity, it also ranks them by their scores.
#include "resmgr/scheduler/placement/placement_order.hpp"

#include <algorithm>
#include <utility>

namespace relevo::scheduler {
namespace {

/// Returns true if the resource contains the connection of a remote or guest node. Bundle connections do not count.
bool provides_nodes(const ClusterState& cluster, ResourceIndex top) {
  const auto primitives = primitives_of(cluster, top);
  return std::any_of(primitives.begin(), primitives.end(), [&](ResourceIndex p) {
    const auto& r = cluster.resources[p];
    return r.is_connection() && (r.part != BundlePart::connection || !r.parent);
  });
}

/// Computes and caches the scores that rank a resource in the order of placement.
class RankingScores {
 public:
  explicit RankingScores(const PlacementContext& ctx) : ctx_(ctx), cache_(ctx.cluster.resources.size()) {}

  /// Returns the base scores of the resource, with -INFINITY where a mandatory primary cannot run. The stickiness of
  /// clone instances is excluded. `depth` is the number of enclosing calls.
  const NodeScores& of(ResourceIndex resource, int depth = 0);

 private:
  const PlacementContext& ctx_;
  Table<ResourceIndex, NodeScores> cache_;
};

const NodeScores& RankingScores::of(ResourceIndex resource, int depth) {
  auto& scores = cache_[resource];  // Filled in before the recursion, so that a colocation cycle ends.
  if (!scores.empty()) return scores;
  const auto& row = ctx_.cluster.resources[resource];
  const bool is_cloned = row.kind == ResourceKind::clone || enclosing_clone(ctx_.cluster, resource);
  scores = is_cloned ? ctx_.base_scores.scores[resource] : ctx_.calculator.totals_without_dependents(resource);
  if (depth >= max_colocation_depth) return scores;
  const auto apply_primary_bans = [&](const Colocation& colocation) {
    if (!colocation.score.is_plus_infinity() || !colocation.node_attribute.empty()) return;
    const auto& primary_scores = of(colocation.primary, depth + 1);
    for (std::uint32_t n = 0; n < scores.size(); ++n) {
      const auto node = NodeIndex(n);
      if (primary_scores[n].score() < Score(0) ||
          (ctx_.cluster.nodes[node].kind == NodeKind::cluster && !ctx_.assignments.is_available(node)))
        scores[n].add(Score(-Score::infinity));
    }
  };
  for (const auto c : ctx_.colocations.primaries_of(resource)) apply_primary_bans(ctx_.cluster.colocations[c]);
  if (row.kind == ResourceKind::bundle) return scores;
  // Without a clone, `scores` already has the children's scores, so only the bans from their primaries are added.
  for (const auto child : row.children) {
    const auto& more = of(child, depth + 1);
    for (std::size_t n = 0; n < scores.size(); ++n)
      if (is_cloned || more[n].score().is_minus_infinity()) scores[n].add(more[n]);
  }
  return scores;
}

}  // namespace

std::vector<ResourceIndex> placement_order(const PlacementContext& ctx) {
  const auto& cluster = ctx.cluster;
  // The sort key of one top-level resource.
  struct PlacementOrderKey {
    ResourceIndex top;
    bool provides_nodes = false, runs = false;
    int priority = 0;
    Score here{};               ///< The total on the current node, or -INFINITY if the resource is stopped.
    std::vector<Score> totals;  ///< By node: available nodes first, and with `balanced` by most free capacity.
  };
  std::vector<NodeIndex> nodes;
  for (const auto n : cluster.nodes.indexes())
    if (cluster.nodes[n].kind != NodeKind::bundle) nodes.push_back(n);
  std::stable_sort(nodes.begin(), nodes.end(), [&](NodeIndex a, NodeIndex b) {
    if (ctx.assignments.is_available(a) != ctx.assignments.is_available(b)) return ctx.assignments.is_available(a);
    return cluster.options.strategy == Strategy::balanced && ctx.assignments.usage().compare_free(a, b) > 0;
  });
  std::vector<PlacementOrderKey> keys;
  RankingScores ranking_scores(ctx);
  for (const auto r : cluster.resources.indexes()) {
    if (cluster.resources[r].parent) continue;
    PlacementOrderKey key{
        r, provides_nodes(cluster, r), false, cluster.resources[r].options.priority, Score(-Score::infinity), {}};
    // Scores affect the order only if resources compete for capacity.
    if (ctx.assignments.usage().limits_placement() && !nodes.empty()) {
      const auto& scores = ranking_scores.of(r);
      for (const auto n : nodes) key.totals.push_back(scores[n.value].score());
      const auto primitives = primitives_of(cluster, r);
      for (const auto i : cluster.resources[primitives.empty() ? r : primitives.front()].instances)
        for (const auto history : cluster.instances[i].active) {
          const auto node = cluster.histories[history].node;
          key.here = std::max(
              {key.here, scores[node.value].score(), Score(ctx.assignments[i].is_held() ? 0 : -Score::infinity)});
        }
      key.runs = !key.here.is_minus_infinity();  // A resource that is banned from its node counts as stopped.
    }
    keys.push_back(std::move(key));
  }
  // Connections come first, because their nodes are unavailable until they are placed. The configuration order breaks
  // any remaining tie.
  std::stable_sort(keys.begin(), keys.end(), [](const PlacementOrderKey& a, const PlacementOrderKey& b) {
    if (a.provides_nodes != b.provides_nodes) return a.provides_nodes;
    if (a.priority != b.priority) return a.priority > b.priority;
    if (a.runs != b.runs) return a.runs;
    if (a.here != b.here) return a.here > b.here;
    return a.totals > b.totals;
  });
  std::vector<ResourceIndex> tops;
  tops.reserve(keys.size());
  for (const auto& key : keys) tops.push_back(key.top);
  return tops;
}

}  // namespace relevo::scheduler

// Places the container of each bundle replica, and then the other parts of the replica.
#include "resmgr/scheduler/placement/bundles.hpp"

#include <cstdint>
#include <optional>
#include <vector>

#include "resmgr/scheduler/placement/clones.hpp"
#include "resmgr/scheduler/placement/promotion.hpp"
#include "resmgr/scheduler/placement/resource_queries.hpp"

namespace relevo::scheduler {
namespace {

/// The score by which a container and its connection prefer to share a node.
constexpr int connection_preference = 10'000;

/// Places the IP address of a replica on the `host` of its container.
void place_replica_address(const PlacementContext& ctx, const BundlePrimitives& parts, std::uint32_t number,
                           std::optional<NodeIndex> host) {
  const auto instance = ctx.cluster.resources[*parts.address].instances[number];
  if (ctx.assignments.decide_without_scores(instance)) return;
  if (!host) {
    ctx.assignments.leave_unassigned(instance, Outcome::primary_stopped, parts.container);
    return;
  }
  ctx.assignments.assign(instance, {*host}, *parts.container);
  ctx.log.ban_except(instance, *parts.container, *host);
}

/// Places the connection to the bundle node of a replica. `host` is the node of the container.
void place_replica_connection(const PlacementContext& ctx, const BundlePrimitives& parts, std::uint32_t number,
                              std::optional<NodeIndex> host) {
  const auto connection = *parts.connection;
  const auto instance = ctx.cluster.resources[connection].instances[number];
  if (ctx.assignments.decide_without_scores(instance)) return;
  if (!host) {
    ctx.assignments.leave_unassigned(instance, Outcome::primary_stopped, parts.container);
    // The unplaced connection still adds to the load of its best node. Pacemaker counts it too, and later ties would
    // otherwise be broken differently.
    if (const auto best =
            ctx.chooser.best_node(ctx.base_scores.scores[connection], tie_break_nodes(ctx.cluster, instance), {}))
      ctx.assignments.count_unassigned(best->node, {});
    return;
  }
  // If the container is on a remote or guest node, its connection runs beside the connection of that node.
  if (const auto host_connection = ctx.cluster.nodes[*host].connection) {
    ctx.assignments.assign(instance, {ctx.assignments[*host_connection].assigned.value_or(*host)}, connection);
    return;
  }
  ctx.assignments.assign(instance, {*host}, *parts.container);
  ctx.log.add({connection, *host, ScoreKind::allocation, ScoreCause::primary, Score(connection_preference), number,
               parts.container, 0});
}

/// Places the bundled primitive of a replica on its bundle node. `host` is the node of the container.
void place_replica_content(const PlacementContext& ctx, const BundlePrimitives& parts, std::uint32_t number,
                           std::optional<NodeIndex> host) {
  const auto content = *parts.content;
  const auto instance = ctx.cluster.resources[content].instances[number];
  if (ctx.assignments.decide_without_scores(instance)) return;
  const auto bundle_node =
      ctx.cluster.instances[ctx.cluster.resources[*parts.connection].instances[number]].remote_node;
  if (!host || !bundle_node) {
    ctx.assignments.leave_unassigned(instance, Outcome::primary_stopped, parts.container);
  } else if (!ctx.assignments.is_available(*bundle_node) ||
             ctx.base_scores.scores[content][bundle_node->value].score() < Score(0)) {
    ctx.assignments.leave_unassigned(instance, Outcome::no_node);
  } else {
    ctx.assignments.assign(instance, {*bundle_node}, content);
    ctx.log.add({content, *bundle_node, ScoreKind::allocation, ScoreCause::primary, Score(Score::infinity), number,
                 parts.container, 0});
  }
}

}  // namespace

void place_bundle(const PlacementContext& ctx, ResourceIndex bundle) {
  const auto& cluster = ctx.cluster;
  const auto parts = bundle_primitives(cluster, bundle);
  if (!parts.container) return;
  CloneTotals totals{ctx.calculator.totals(bundle, &ctx.log), ctx.calculator.totals_without_dependents(bundle)};
  // A connection can run only on a cluster node, so a container that has one prefers cluster nodes.
  if (parts.connection)
    for (const auto n : cluster.nodes.indexes())
      if (cluster.nodes[n].kind != NodeKind::cluster)
        totals.with_dependents[n.value].add(Score(-connection_preference));
  const std::vector<ResourceIndex> primitives{*parts.container};
  place_unique_instances(ctx, bundle, primitives, totals);
  log_instance_scores(ctx, bundle, primitives);
  for (const auto i : cluster.resources[*parts.container].instances) {
    const auto number = cluster.instances[i].number;
    const auto host = ctx.assignments[i].assigned;
    if (parts.address) place_replica_address(ctx, parts, number, host);
    if (parts.connection) place_replica_connection(ctx, parts, number, host);
    if (parts.content) place_replica_content(ctx, parts, number, host);
  }
  if (cluster.resources[bundle].clone.promotable && parts.content) promote_instances(ctx, bundle);
}

}  // namespace relevo::scheduler

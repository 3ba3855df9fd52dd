// The main loop of placement. It places the top-level resources one at a time, and never revises a placement.
// See docs/internals/scheduling.md.
#include "resmgr/scheduler/placement/placement.hpp"

#include <utility>

#include "resmgr/scheduler/placement/bundles.hpp"
#include "resmgr/scheduler/placement/clones.hpp"
#include "resmgr/scheduler/placement/node_status.hpp"
#include "resmgr/scheduler/placement/placement_context.hpp"
#include "resmgr/scheduler/placement/placement_order.hpp"
#include "resmgr/scheduler/placement/primitives_and_groups.hpp"

namespace relevo::scheduler {
namespace {

/// Places all instances of one top-level resource.
void place_by_kind(const PlacementContext& ctx, ResourceIndex top) {
  switch (ctx.cluster.resources[top].kind) {
    case ResourceKind::primitive:
      place_primitive(ctx, top);
      break;
    case ResourceKind::group:
      place_group(ctx, top);
      break;
    case ResourceKind::clone:
      place_clone(ctx, top);
      break;
    case ResourceKind::bundle:
      place_bundle(ctx, top);
      break;
  }
}

}  // namespace

PlacementResult place_resources(const ClusterState& cluster) {
  const auto base_scores = compute_base_scores(cluster);
  const ColocationGraph colocations(cluster);
  PlacementQueue queue(cluster, colocations);
  ScoreRecorder log(cluster, base_scores.contributions);
  AssignmentTable assignments(cluster, log);
  const NodeChooser chooser(cluster, assignments, assignments.usage());
  const PrimaryScores primary_scores(cluster, base_scores, assignments, chooser);
  const ScoreCalculator calculator(cluster, base_scores, colocations, queue, assignments, chooser, primary_scores);
  const PlacementContext ctx{cluster,        base_scores, colocations, queue, chooser,
                             primary_scores, calculator,  assignments, log};

  for (const auto top : placement_order(ctx)) {
    queue.add(top);
    while (const auto next = queue.next()) {
      place_by_kind(ctx, *next);
      queue.mark_placed(*next);
    }
  }

  PlacementResult result;
  result.assignments = std::move(assignments).finish(base_scores);
  result.nodes = decide_nodes(cluster, result.assignments);
  result.score_log = ScoreLog(std::move(log).finish());
  return result;
}

}  // namespace relevo::scheduler

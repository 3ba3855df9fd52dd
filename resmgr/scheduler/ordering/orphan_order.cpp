// Derives the order of the starts from the call IDs in each node's history.
#include "resmgr/scheduler/ordering/orphan_order.hpp"

#include <algorithm>
#include <map>
#include <tuple>
#include <vector>

#include "resmgr/model/storage_agents.hpp"

namespace relevo::scheduler {
namespace {

struct OrphanStop {
  ActionId stop = no_entry;
  std::int64_t call_id = 0;  ///< of the start, or else of the last operation that is not recurring
  bool has_start = false;
  model::StorageLayer layer{};
};

OrphanStop describe_stop(const ClusterState& cluster, const ResourceHistory& history, ActionId stop) {
  OrphanStop orphan{.stop = stop, .layer = model::storage_layer(cluster.resources[history.resource].type)};
  for (const EntryIndex e : history.entries)
    if (const HistoryEntry& entry = cluster.entries[e]; entry.interval.count() == 0 && !entry.has_failure_id()) {
      // A start that has no call ID yet is the newest one.
      orphan.call_id = entry.awaits_call_id() ? INT64_MAX : entry.call_id;
      orphan.has_start = entry.task == AgentTask::start || entry.task == AgentTask::promote;
    }
  return orphan;
}

}  // namespace

void order_orphan_stops(const SchedulingContext& ctx, ActionGraph& graph) {
  // Pacemaker stops orphans in any order.
  if (!ctx.options.holds) return;
  std::map<std::uint32_t, std::vector<OrphanStop>> by_node;
  for (const ResourceHistory& history : ctx.cluster.histories) {
    const Resource& resource = ctx.cluster.resources[history.resource];
    if (!resource.orphan || resource.is_fence_device() || !history.instance) continue;
    for (const ActionId id : graph.instances[*history.instance].stops)
      if (graph.actions[id].task == Task::stop && graph.actions[id].node == history.node.value)
        by_node[history.node.value].push_back(describe_stop(ctx.cluster, history, id));
  }
  for (auto& [node, orphans] : by_node) {
    // After a cleanup or a restart of the daemon, the history has probes, whose order means nothing. The storage then
    // stops last, because that is the mistake that would damage data.
    const bool knows_starts = std::ranges::all_of(orphans, &OrphanStop::has_start);
    std::ranges::sort(orphans, {}, [&](const OrphanStop& one) {
      return std::tuple(knows_starts ? model::StorageLayer::none : one.layer, one.call_id, one.stop);
    });
    for (std::size_t i = 1; i < orphans.size(); ++i)
      graph.add_dependency(orphans[i].stop, orphans[i - 1].stop, Strength::optional);
  }
}

}  // namespace relevo::scheduler

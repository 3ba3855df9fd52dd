// Compares the copies of each resource on a node with the stops and demotes of the plan.
#include "resmgr/scheduler/ordering/unfencing_order.hpp"

#include <algorithm>
#include <utility>

#include "resmgr/model/unfencing_attributes.hpp"
#include "resmgr/scheduler/input/history_queries.hpp"
#include "resmgr/scheduler/input/unfencing.hpp"

namespace relevo::scheduler {
namespace {

/// Returns the action that concerns the node, or `no_entry`.
ActionId action_on(const ActionGraph& graph, const std::vector<ActionId>& actions, NodeIndex node) {
  const auto found = std::ranges::find_if(actions, [&](ActionId id) { return graph.actions[id].node == node.value; });
  return found != actions.end() ? *found : no_entry;
}

/// The copies that count against one limit.
struct Limit {
  std::vector<HistoryIndex> copies{};
  std::size_t allowed = 1;
  bool is_met_by_demote = false;  ///< A demote removes a copy from the count. A stop always does.
};

/// Makes `unfence` wait for the stop of the copy. Returns false if none is planned.
bool wait_for_stop(const ResourceHistory& copy, ActionId unfence, ActionGraph& graph) {
  const ActionId stop = action_on(graph, graph.instances[*copy.instance].stops, copy.node);
  graph.add_dependency(stop, unfence);
  return stop != no_entry;
}

/// Returns the limits that a copy counts against.
std::vector<Limit> limits_of(const ClusterState& cluster, const ResourceHistory& copy) {
  const Instance& instance = cluster.instances[*copy.instance];
  const Resource& resource = cluster.resources[copy.resource];
  std::vector<Limit> limits;
  // The two ends of a live migration are one copy.
  if (!instance.migration) limits.push_back({instance.active});
  if (!enclosing_clone(cluster, copy.resource)) return limits;
  Limit active{.allowed = resource.clone.max};
  Limit promoted{.allowed = resource.clone.promoted_max, .is_met_by_demote = true};
  for (const InstanceIndex i : resource.instances)
    for (const HistoryIndex r : cluster.instances[i].active) {
      active.copies.push_back(r);
      if (cluster.histories[r].may_be_promoted() || has_unknown_role(cluster, cluster.histories[r]))
        promoted.copies.push_back(r);
    }
  limits.push_back(std::move(active));
  if (copy.may_be_promoted()) limits.push_back(std::move(promoted));
  return limits;
}

/// If the limit is exceeded, makes `unfence` wait for the remedy of this copy, or else for those of the other copies.
/// Returns false if this copy stays and the limit is still exceeded afterward.
bool wait_for_limit(const ClusterState& cluster, const ResourceHistory& copy, const Limit& limit, ActionId unfence,
                    ActionGraph& graph) {
  if (limit.copies.size() <= limit.allowed) return true;
  const auto wait_for_remedy = [&](const ResourceHistory& one) {
    const InstanceActions& actions = graph.instances[*one.instance];
    ActionId remedy = limit.is_met_by_demote ? action_on(graph, actions.demotes, one.node) : no_entry;
    if (remedy == no_entry) remedy = action_on(graph, actions.stops, one.node);
    graph.add_dependency(remedy, unfence);
    return remedy != no_entry;
  };
  if (wait_for_remedy(copy)) return true;
  const auto removed =
      std::ranges::count_if(limit.copies, [&](HistoryIndex r) { return wait_for_remedy(cluster.histories[r]); });
  return std::cmp_less_equal(std::ssize(limit.copies) - removed, limit.allowed);
}

/// Makes `unfence` wait for the probes that could find another copy with storage access.
void wait_for_probes(const ClusterState& cluster, const Resource& resource, ActionId unfence, ActionGraph& graph) {
  for (const InstanceIndex i : resource.instances)
    for (const ActionId probe : graph.instances[i].probes) {
      // The probes on other nodes wait for their own unfencing, and two such nodes would wait for each other.
      const NodeIndex node(graph.actions[probe].node);
      if (is_unfenced(cluster.nodes[node]) || has_unknown_resources(cluster.nodes[node]))
        graph.add_dependency(probe, unfence);
    }
}

/// An unclean node may have fenced this one and taken over. Makes `unfence` wait for the stop of the copy, or else for
/// the fences. Returns false if neither is planned.
bool wait_for_unclean_nodes(const ClusterState& cluster, const ResourceHistory& copy, ActionId unfence,
                            ActionGraph& graph) {
  const ActionId stop = action_on(graph, graph.instances[*copy.instance].stops, copy.node);
  return std::ranges::all_of(cluster.nodes.indexes(), [&](NodeIndex n) {
    if (!cluster.nodes[n].unclean || cluster.nodes[n].kind != NodeKind::cluster) return true;
    const ActionId first = stop != no_entry ? stop : graph.fences[n];
    graph.add_dependency(first, unfence);
    return first != no_entry;
  });
}

/// Rule P13. Two nodes that start in a split fence each other. If each were unfenced afterward, both would have access.
/// A node that may run resources is unfenced after the fences instead, and only if it has kept its access.
/// If an unfencing lies between two fences that are ordered the other way, the sort drops its wait for the earlier one.
void order_with_fences(const SchedulingContext& ctx, ActionGraph& graph) {
  const ClusterState& cluster = ctx.cluster;
  for (const NodeIndex n : cluster.nodes.indexes()) {
    const ActionId unfence = graph.unfences[n];
    if (unfence == no_entry || !graph.actions[unfence].runnable || is_unfenced(cluster.nodes[n])) continue;
    const auto runs_here = [&](const ResourceHistory& copy) { return copy.node == n && uses_storage(cluster, copy); };
    const bool is_idle = !may_run_unknown_copy(cluster, n) &&
                         std::none_of(cluster.histories.begin(), cluster.histories.end(), runs_here);
    for (const NodeIndex absent : cluster.nodes.indexes()) {
      if (cluster.nodes[absent].kind != NodeKind::cluster || cluster.nodes[absent].online) continue;
      if (is_idle &&
          ctx.options.unfences_first(std::string(cluster.nodes[n].name), std::string(cluster.nodes[absent].name)))
        graph.add_dependency(unfence, graph.fences[absent]);
      else
        graph.add_dependency(graph.fences[absent], unfence);
    }
  }
}

}  // namespace

void order_before_unfencing(const SchedulingContext& ctx, ActionGraph& graph) {
  const ClusterState& cluster = ctx.cluster;
  for (const ResourceHistory& copy : cluster.histories) {
    const ActionId unfence = graph.unfences[copy.node];
    if (unfence == no_entry || !copy.instance || !may_run(copy)) continue;
    const Resource& resource = cluster.resources[copy.resource];
    if (resource.is_fence_device()) continue;
    // Such a copy may be a primary, but does not prevent a promotion elsewhere.
    bool is_safe = !has_unknown_role(cluster, copy) || wait_for_stop(copy, unfence, graph);
    for (const Limit& limit : limits_of(cluster, copy)) is_safe &= wait_for_limit(cluster, copy, limit, unfence, graph);
    if (resource.options.requires_ < Requires::fencing) continue;
    // Without an answer, the copy may be stale. No stop is planned for that, because the device may only be away.
    if (is_stale_copy(cluster, copy) || has_storage_doubt(cluster.nodes[copy.node], model::storage_doubt::unanswered))
      is_safe &= wait_for_stop(copy, unfence, graph);
    if (!is_unfenced(cluster.nodes[copy.node])) wait_for_probes(cluster, resource, unfence, graph);
    // This also applies to a node that counts as unfenced, because another partition may have fenced it since.
    if (!wait_for_unclean_nodes(cluster, copy, unfence, graph) || !is_safe) graph.actions[unfence].runnable = false;
  }
  if (ctx.options.unfences_first) order_with_fences(ctx, graph);
}

}  // namespace relevo::scheduler

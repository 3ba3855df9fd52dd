// Reads the state of resources from the input and the plan of the scheduler.
#include "resmgr/manifest/state/running.hpp"

#include <algorithm>
#include <set>

#include "resmgr/scheduler/input/cluster_state.hpp"
#include "resmgr/scheduler/scheduler.hpp"

namespace relevo::manifest {
namespace {

bool is_changing_role(const scheduler::ResourceHistory& history) {
  return history.pending != scheduler::AgentTask::none && history.pending != scheduler::AgentTask::monitor;
}

bool has_pending_operation(const scheduler::ClusterState& cluster, const scheduler::ResourceHistory& history) {
  // A pending entry with an older call ID belongs to an instance that has stopped since.
  std::int64_t last_start = 0;
  for (const auto index : history.entries)
    if (const auto& entry = cluster.entries[index]; entry.interval.count() == 0 && !entry.has_failure_id())
      last_start = std::max(last_start, entry.call_id);
  bool is_pending = history.pending != scheduler::AgentTask::none;
  for (const auto index : history.entries)
    if (const auto& entry = cluster.entries[index]; entry.is_pending() && entry.call_id > last_start) is_pending = true;
  return is_pending;
}

bool is_enabled(const scheduler::ClusterState& cluster, scheduler::InstanceIndex index) {
  const auto& resource = cluster.resources[cluster.instances[index].resource];
  return !resource.orphan && resource.options.target_role != scheduler::Role::stopped && !cluster.options.stop_all &&
         scheduler::is_managed(cluster, index);
}

}  // namespace

RunningResources running_resources(const cib::Document& document, LocalTime now, Evidence evidence) {
  const auto cluster = scheduler::read_cluster_state(document, now.at, now.utc_offset);
  const auto plan = scheduler::plan(document, cluster, {.utc_offset = now.utc_offset});
  // An instance that still runs with its old parameters proves nothing about the new ones.
  std::set<std::string_view> changing;
  for (const auto& placement : plan.placements)
    if (placement.verdict != scheduler::Verdict::leave) changing.insert(plan.resources[placement.resource].instance);
  // The scheduler plans a recurring monitor until the history has its first result, or shows it as pending.
  const bool needs_monitor = evidence == Evidence::monitored;
  for (const auto& action : plan.actions)
    if (needs_monitor && action.task == scheduler::Task::monitor && action.interval.count() > 0)
      changing.insert(plan.resources[action.resource].instance);

  RunningResources running;
  for (const auto& node : cluster.nodes) running.available_nodes += node.online && !node.standby ? 1 : 0;
  for (const auto index : cluster.instances.indexes()) {
    const auto& instance = cluster.instances[index];
    const auto& resource = cluster.resources[instance.resource];
    if (!is_enabled(cluster, index)) continue;
    auto& count = running.resources[std::string(resource.id)];
    if (instance.active.size() != 1 || changing.contains(instance.name)) continue;
    const auto& history = cluster.histories[instance.active.front()];
    if (history.failed() || is_changing_role(history)) continue;
    if (needs_monitor && has_pending_operation(cluster, history)) continue;
    ++count.started;
    if (history.role == scheduler::Role::promoted) ++count.promoted;
  }
  return running;
}

std::vector<std::string> missing_resources(const cib::Document& document, const RunningResources& expected,
                                           const std::set<std::string>& failed, Evidence evidence, LocalTime now) {
  const auto running = running_resources(document, now, evidence);
  const int lost_nodes = std::max(0, expected.available_nodes - running.available_nodes);
  const auto is_enough = [&](int actual, int wanted) {
    return wanted <= 0 || actual >= std::max(1, wanted - lost_nodes);
  };
  std::vector<std::string> missing;
  for (const auto& [id, wanted] : expected.resources) {
    const auto actual = running.resources.find(id);
    if (actual == running.resources.end()) continue;
    if (failed.contains(id) || !is_enough(actual->second.started, wanted.started) ||
        !is_enough(actual->second.promoted, wanted.promoted))
      missing.push_back(id);
  }
  return missing;
}

std::vector<std::string> active_or_enabled(const cib::Document& document, std::vector<std::string> resources,
                                           LocalTime now) {
  if (resources.empty()) return resources;
  const auto cluster = scheduler::read_cluster_state(document, now.at, now.utc_offset);
  std::set<std::string_view> active;
  for (const auto index : cluster.instances.indexes()) {
    const auto& instance = cluster.instances[index];
    if (instance.active.empty() && !is_enabled(cluster, index)) continue;
    active.insert(cluster.resources[instance.resource].id);
    active.insert(cluster.resources[scheduler::top_of(cluster, instance.resource)].id);
  }
  // A pending start does not make an instance active.
  for (const auto& history : cluster.histories)
    if (is_changing_role(history)) active.insert(cluster.resources[history.resource].id);
  std::erase_if(resources, [&](const auto& id) { return !active.contains(id); });
  return resources;
}

}  // namespace relevo::manifest

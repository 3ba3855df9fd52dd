// Compares the operation history of a resource with its current configuration.
#include "resmgr/scheduler/input/history_queries.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <string>

#include "resmgr/model/digest.hpp"
#include "resmgr/model/ocf.hpp"
#include "resmgr/model/secret.hpp"

namespace relevo::scheduler {
namespace {

/// Returns the digest of the parameters. A non-empty `list` selects the parameters that it names, or all others if
/// `listed` is false.
std::string digest_of(const std::vector<Attribute>& parameters, Milliseconds interval, Milliseconds timeout,
                      std::string_view list = {}, bool listed = true) {
  std::map<std::string, std::string> chosen;
  for (const Attribute& each : parameters)
    if (each.value != "#default" && (list.empty() || has_word(list, each.name) == listed))
      chosen.emplace(each.name, each.value);
  return model::operation_digest(chosen, interval, timeout);
}

}  // namespace

std::optional<OperationIndex> find_operation(const ClusterState& cluster, ResourceIndex resource, std::string_view name,
                                             Milliseconds interval) {
  for (const OperationIndex o : cluster.resources[resource].operations)
    if (const Operation& each = cluster.operations[o]; each.name == name && each.interval == interval && each.enabled)
      return o;
  return std::nullopt;
}

bool has_word(std::string_view list, std::string_view word) {
  while (!list.empty()) {
    const std::size_t end = std::min(list.find(' '), list.size());
    if (list.substr(0, end) == word) return true;
    list.remove_prefix(std::min(end + 1, list.size()));
  }
  return false;
}

ParameterChange parameter_change(const ClusterState& cluster, const HistoryEntry& entry, InstanceIndex instance,
                                 NodeIndex node, std::optional<OperationIndex> operation, bool secrets_masked) {
  // An implicit resource whose parameters cannot be generated has nothing to compare, and counts as unchanged.
  const BundlePart part = cluster.resources[cluster.instances[instance].resource].part;
  const std::vector<Attribute> now =
      operation ? parameters(cluster, instance, node, *operation) : parameters(cluster, instance, node);
  if (part != BundlePart::none && part != BundlePart::content && now.empty()) return ParameterChange::none;
  const Milliseconds timeout = operation ? cluster.operations[*operation].timeout : Milliseconds{0};
  const std::string_view digest = entry.text("op-digest");
  // ACLs hide the digest together with a parameter. The remaining parameters cannot be compared.
  if (digest == model::hidden_secret) return ParameterChange::none;
  if (digest == digest_of(now, entry.interval, timeout)) return ParameterChange::none;
  const std::string_view secure_digest = entry.text("op-secure-digest");
  if (secrets_masked && !secure_digest.empty()) {
    // op-secure-digest covers the parameters that are not private. If the entry does not list the private ones, the
    // usual password names are assumed. The pcmk_* parameters are meant for the fencer and do not count.
    std::vector<Attribute> public_parameters = now;
    const Resource& resource = cluster.resources[cluster.instances[instance].resource];
    if (resource.is_fence_device())
      std::erase_if(public_parameters, [](const Attribute& a) { return a.name.starts_with("pcmk_"); });
    const std::string_view given = entry.text("op-secure-params");
    const std::string_view private_names = given.empty() ? "passwd password" : given;
    if (secure_digest == digest_of(public_parameters, Milliseconds{0}, timeout, private_names, false))
      return ParameterChange::none;
  }
  // op-force-restart lists the parameters that cannot be reloaded, and op-restart-digest covers only those. A reload is
  // enough if that digest still matches.
  const std::string_view listed = entry.text("op-force-restart"), restart_digest = entry.text("op-restart-digest");
  if (digest.empty() || restart_digest.empty()) return ParameterChange::restart;
  // A reload passes only the resource's parameters to the agent, so it cannot apply those of the start operation.
  if (operation && entry.interval == Milliseconds{0} &&
      digest_of(now, entry.interval, timeout) !=
          digest_of(parameters(cluster, instance, node), entry.interval, timeout))
    return ParameterChange::restart;
  const bool same = restart_digest == digest_of(now, entry.interval, timeout, listed, true);
  return same ? ParameterChange::reload : ParameterChange::restart;
}

bool has_unknown_role(const ClusterState& cluster, const ResourceHistory& copy) {
  if (copy.may_be_promoted() || !cluster.resources[copy.resource].has_roles()) return false;
  return copy.role_in_doubt || (!copy.failed() && copy.pending == AgentTask::stop);
}

bool is_known_stopped(const ClusterState& cluster, const ResourceHistory* history) {
  bool stopped = false;
  if (history != nullptr)
    for (const EntryIndex e : history->entries) {
      const HistoryEntry& entry = cluster.entries[e];
      if (entry.interval.count() != 0 || entry.task == AgentTask::notify) continue;
      stopped = entry.is_done() && ((entry.task == AgentTask::stop && entry.result == model::ocf_ok) ||
                                    (entry.task == AgentTask::monitor && entry.result == model::ocf_not_running));
    }
  return stopped;
}

bool is_failure_outdated(const ClusterState& cluster, InstanceIndex i, const ResourceHistory& history,
                         bool secrets_masked) {
  if (cluster.resources[history.resource].part != BundlePart::none || history.response == OnFail::block) return false;
  for (const EntryIndex e : history.entries) {
    const HistoryEntry& entry = cluster.entries[e];
    if (entry.result == entry.expected && entry.is_done()) continue;
    if (!entry.has_failure_id() || entry.text("op-digest").empty()) continue;
    const bool is_reload = entry.task == AgentTask::reload;
    if (entry.operation != "monitor" && entry.operation != "start" && !is_reload) continue;
    const auto operation =
        is_reload ? std::nullopt : find_operation(cluster, history.resource, entry.operation, entry.interval);
    if (parameter_change(cluster, entry, i, history.node, operation, secrets_masked) != ParameterChange::none)
      return true;
  }
  return false;
}

const HistoryEntry* last_parameters_entry(const ClusterState& cluster, const ResourceHistory& history) {
  const HistoryEntry* last = nullptr;
  for (const EntryIndex e : history.entries) {
    const HistoryEntry& entry = cluster.entries[e];
    // Skip recurring and cancelled entries. A probe counts if it found the resource running or promoted.
    if (entry.interval.count() != 0 || entry.is_cancelled()) continue;
    const bool begins =
        entry.task == AgentTask::start || entry.task == AgentTask::migrate_from || entry.task == AgentTask::reload ||
        // A promote does not apply new parameters. It counts if it has replaced the entry of the start.
        (entry.task == AgentTask::promote &&
         (last == nullptr || !op_history::is_last_parameters_id(last->text("id")))) ||
        (entry.task == AgentTask::monitor && (entry.result == model::ocf_ok || entry.result == model::ocf_promoted));
    if (begins) last = &entry;
  }
  return last;
}

ParameterChange change_since_start(const ClusterState& cluster, InstanceIndex instance, const ResourceHistory& history,
                                   bool secrets_masked) {
  const HistoryEntry* entry = last_parameters_entry(cluster, history);
  if (entry == nullptr) return ParameterChange::none;
  const auto start = find_operation(cluster, history.resource, "start", Milliseconds{0});
  return parameter_change(cluster, *entry, instance, history.node, start, secrets_masked);
}

std::optional<NodeIndex> pending_migration_target(const ClusterState& cluster, const ResourceHistory& history) {
  if (history.pending != AgentTask::migrate_to) return std::nullopt;
  for (const EntryIndex e : history.entries)
    if (const HistoryEntry& entry = cluster.entries[e]; entry.task == AgentTask::migrate_to && entry.is_pending())
      return find_node(cluster, entry.text("migrate_target"));
  return std::nullopt;
}

}  // namespace relevo::scheduler

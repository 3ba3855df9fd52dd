// Queries on operation histories, mainly whether a resource runs with the parameters that are configured now.
// Internal to the scheduler.
#pragma once

#include <optional>
#include <string_view>

#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::scheduler {

/// Returns the enabled operation with this name and interval.
[[nodiscard]] std::optional<OperationIndex> find_operation(const ClusterState& cluster, ResourceIndex resource,
                                                           std::string_view name, Milliseconds interval);
/// The action that a change of parameters requires.
enum class ParameterChange : std::uint8_t { none, reload, restart };

/// Compares the digests of a history entry with the current parameters of the instance and of `operation`.
/// `secrets_masked` means that private parameters may be masked in the CIB, so a change to only those is ignored.
[[nodiscard]] ParameterChange parameter_change(const ClusterState& cluster, const HistoryEntry& entry,
                                               InstanceIndex instance, NodeIndex node,
                                               std::optional<OperationIndex> operation, bool secrets_masked);
/// Returns true if the last failure is of a start or monitor whose definition has changed since, in a way that requires
/// a restart. Removing a recurring monitor counts as such a change.
[[nodiscard]] bool is_failure_outdated(const ClusterState& cluster, InstanceIndex instance,
                                       const ResourceHistory& history, bool secrets_masked);
/// Returns the entry that has the parameters of the active resource, or null. That is the last start, promote,
/// migrate_from or reload, or the probe that found the resource active.
[[nodiscard]] const HistoryEntry* last_parameters_entry(const ClusterState& cluster, const ResourceHistory& history);
/// Returns whether the entry is of a non-recurring monitor.
[[nodiscard]] inline bool is_probe(const HistoryEntry& entry) {
  return entry.task == AgentTask::monitor && entry.interval == Milliseconds(0);
}
/// Returns true if the resource is active or has a pending start.
[[nodiscard]] constexpr bool may_run(const ResourceHistory& history) {
  return is_active(history.role) || history.pending == AgentTask::start;
}
/// Returns whether an active copy of a promotable resource is taken as unpromoted although nothing has shown its role.
/// A failed probe does not show it. A failed stop can hide such a probe, and so can a pending stop.
[[nodiscard]] bool has_unknown_role(const ClusterState& cluster, const ResourceHistory& copy);
/// Returns true if the last non-recurring operation is a successful stop, or a probe that found the resource stopped.
[[nodiscard]] bool is_known_stopped(const ClusterState& cluster, const ResourceHistory* history);
/// Returns the target of a live migration that has left this record's node and has no result yet.
[[nodiscard]] std::optional<NodeIndex> pending_migration_target(const ClusterState& cluster,
                                                                const ResourceHistory& history);
/// Returns how the configuration differs from the parameters that the active resource was started with.
[[nodiscard]] ParameterChange change_since_start(const ClusterState& cluster, InstanceIndex instance,
                                                 const ResourceHistory& history, bool secrets_masked);
/// Returns whether a space-separated list contains the word.
[[nodiscard]] bool has_word(std::string_view list, std::string_view word);

}  // namespace relevo::scheduler

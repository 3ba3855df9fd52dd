// Queries on operation histories, mainly whether a resource runs with the parameters that are configured now.
// Internal to the scheduler. The functions are defined in steps_needs.cpp.
#pragma once

#include <optional>
#include <string_view>

#include "resmgr/scheduler/facts.hpp"

namespace relevo::scheduler {

/// Returns the enabled operation with this name and interval.
[[nodiscard]] std::optional<OperationIndex> find_operation(const Facts& facts, ResourceIndex resource,
                                                           std::string_view name, Milliseconds interval);
/// The action that a change of parameters requires.
enum class Change : std::uint8_t { none, reload, restart };

/// Compares the digests of a history entry with the current parameters of the instance and of `operation`.
/// `is_saved` means that private parameters may be masked in the CIB, so a change to only those is ignored.
[[nodiscard]] Change change_of(const Facts& facts, const Event& event, InstanceIndex instance, NodeIndex node,
                               std::optional<OperationIndex> operation, bool is_saved);
/// Returns true if the last failure is of a start or monitor whose definition has changed since, in a way that requires
/// a restart. Removing a recurring monitor counts as such a change.
[[nodiscard]] bool is_outdated(const Facts& facts, InstanceIndex instance, const Record& record, bool is_saved);
/// Returns the entry that has the parameters of the active resource, or null. That is the last start, promote,
/// migrate_from or reload, or the probe that found the resource active.
[[nodiscard]] const Event* last_definition(const Facts& facts, const Record& record);
/// Returns true if the resource is active or has a pending start.
[[nodiscard]] constexpr bool may_run(const Record& record) {
  return is_active(record.role) || record.pending == AgentTask::start;
}
/// Returns true if the last non-recurring operation is a successful stop, or a probe that found the resource stopped.
[[nodiscard]] bool is_known_stopped(const Facts& facts, const Record* record);
/// Returns the target of a live migration that has left this record's node and has no result yet.
[[nodiscard]] std::optional<NodeIndex> pending_migration_target(const Facts& facts, const Record& record);
/// Returns how the configuration differs from the parameters that the active resource was started with.
[[nodiscard]] Change change_since_start(const Facts& facts, InstanceIndex instance, const Record& record,
                                        bool is_saved);
/// Returns whether a space-separated list contains the word.
[[nodiscard]] bool has_word(std::string_view list, std::string_view word);

}  // namespace relevo::scheduler

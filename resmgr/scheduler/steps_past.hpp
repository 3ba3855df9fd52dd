// Questions to a history about definitions: what was started, is it still what is configured. Internal to the steps.
#pragma once

#include <optional>
#include <string_view>

#include "resmgr/scheduler/facts.hpp"

namespace relevo::scheduler {

/// The configured operation of that name and interval, if it is switched on.
[[nodiscard]] std::optional<OperationIndex> find_operation(const Facts& facts, ResourceIndex resource,
                                                           std::string_view name, Milliseconds interval);
enum class Change : std::uint8_t { none, reload, restart };

/// Whether an operation that ran would be given other parameters today. `is_saved`: private ones may be masked in the
/// document.
[[nodiscard]] Change change_of(const Facts& facts, const Event& event, InstanceIndex instance, NodeIndex node,
                               std::optional<OperationIndex> operation, bool is_saved);
/// The last failure there was one of other parameters than today's, or of an operation that is no longer configured.
[[nodiscard]] bool is_outdated(const Facts& facts, InstanceIndex instance, const Record& record, bool is_saved);
/// The entry that tells with which parameters it runs: the last start, promotion or reload, or the probe that found it.
[[nodiscard]] const Event* last_definition(const Facts& facts, const Record& record);
/// It runs there, or may by now: a start is in progress.
[[nodiscard]] constexpr bool may_run(const Record& record) {
  return is_active(record.role) || record.pending == AgentTask::start;
}
/// The node's own history proves that it does not run there: a stop that worked, or a probe that found nothing.
[[nodiscard]] bool is_known_stopped(const Facts& facts, const Record* record);
/// Returns the target of a live migration that has left this record's node and has no result yet.
[[nodiscard]] std::optional<NodeIndex> pending_migration_target(const Facts& facts, const Record& record);
/// Returns how the configuration differs from the parameters that the active resource was started with.
[[nodiscard]] Change change_since_start(const Facts& facts, InstanceIndex instance, const Record& record,
                                        bool is_saved);
/// Whether a list of words, separated by blanks, has that word.
[[nodiscard]] bool has_word(std::string_view list, std::string_view word);

}  // namespace relevo::scheduler

// The IDs of the entries in an operation history.
//
// A new entry replaces the entry with the same ID, so the IDs determine which results a history keeps:
//
//     RESOURCE_last_0            the last non-recurring operation, such as a probe, start or stop
//     RESOURCE_last_failure_0    the last failure of any operation
//     RESOURCE_last_parameters_0 the last reload, or else the start or probe that a promote or demote has replaced
//     RESOURCE_monitor_10000     one entry for each recurring operation
//     RESOURCE_migrate_to_0      one entry for each step of a live migration
//
// The namespace is `op_history`, because `history` is the name of the event history in the commands and messages.
#pragma once

#include <chrono>
#include <string>
#include <string_view>

namespace relevo::op_history {

/// Returns the name of an operation as it appears in fail counts, such as `monitor_10000`.
[[nodiscard]] std::string operation_name(std::string_view task, std::chrono::milliseconds interval);
/// Returns the key of an operation, such as `db_monitor_10000`. It is also the ID of the entry of a recurring
/// operation or a migration step.
[[nodiscard]] std::string operation_key(std::string_view resource, std::string_view task,
                                        std::chrono::milliseconds interval);
/// Returns the ID of the entry that the non-recurring operations of a resource share.
[[nodiscard]] std::string last_id(std::string_view resource);
/// Returns the ID of the entry that keeps the last failure of a resource.
[[nodiscard]] std::string last_failure_id(std::string_view resource);
/// Returns the ID of the entry that shows the parameters in effect. It says nothing about the state of the resource.
[[nodiscard]] std::string last_parameters_id(std::string_view resource);

/// Returns whether the ID has the form that last_parameters_id() returns.
[[nodiscard]] bool is_last_parameters_id(std::string_view id);
/// Returns whether the ID has the form that last_failure_id() returns. Code that removes entries uses this test.
[[nodiscard]] bool is_last_failure_id(std::string_view id);
/// Returns whether the ID contains `_last_failure_` at any position. The scheduler uses this wider test, which also
/// accepts a suffix other than 0.
[[nodiscard]] bool contains_last_failure(std::string_view id);

/// Returns whether the task is one of the two steps of a live migration. Each step has its own entry, because the
/// meaning of its result depends on the result of the other step.
[[nodiscard]] bool is_migration_step(std::string_view task);

}  // namespace relevo::op_history

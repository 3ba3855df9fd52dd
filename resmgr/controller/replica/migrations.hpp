// Records a live migration on its target, from the moment it is ordered (rule P5 in docs/internals/safety.md).
//
// The operation history has `migrate_to` only under the source, and a fence or a cleanup erases it there. The target
// therefore gets a private transient attribute. While that exists, the resource starts on no other node.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "resmgr/cib/attributes/arrival.hpp"
#include "resmgr/controller/replica/history_index.hpp"
#include "resmgr/controller/replica/messages.hpp"

namespace relevo::controller {

/// The transition key of the probe that a target runs after a migration has ended without a `migrate_from`.
inline constexpr std::string_view arrival_probe_key = "0:0:7:00000000-0000-4000-8000-000000000001";

using attributes::arrival_attribute;

/// Returns the resources whose migration is recorded on the node, each with its source.
[[nodiscard]] std::map<std::string, std::string> recorded_arrivals(const cib::Document& cib, std::string_view uuid);

/// Removes the node's transient attributes, except those that record a migration.
void clear_transient_except_arrivals(cib::Document& cib, std::string_view uuid);

/// Returns the target of a `migrate_to`, or an empty string for any other operation.
[[nodiscard]] std::string migration_target(const executor::Operation& operation);

/// Returns the entry of the resource's last `migrate_to` on a node, which may not exist.
[[nodiscard]] op_history::Entry last_migration(HistoryView history, std::string_view uuid, std::string_view resource);

/// Returns whether a `migrate_to` of the resource is pending on a node that may still be running it.
[[nodiscard]] bool is_migration_running(HistoryView history, std::string_view resource);

/// Returns the IDs of the entries of earlier migrations that this result makes obsolete on its own node.
///
/// The scheduler can match the two halves of a migration only by the clocks of two nodes. It would take an old entry
/// for a half of the next migration, so a successful stop removes both kinds. The target's attribute covers a migration
/// that is still incomplete. The caller keeps a failed entry, because nothing else records that failure.
[[nodiscard]] std::vector<std::string> obsolete_migration_entries(const executor::OperationResult& result);

/// Returns whether the request is a `migrate_to` that its node is already running.
///
/// After a sync, the DC orders a pending migration again. A second run could activate the resource on the target after
/// the result of the first run has ended the arrival there.
[[nodiscard]] bool repeats_running_migration(HistoryView history, std::string_view uuid,
                                             const executor::Operation& operation);

/// For a start or a `migrate_to`, returns another node on which a live migration may have activated the resource.
[[nodiscard]] std::optional<std::string> conflicting_arrival(const cib::Document& cib, const OpRequest& request);

/// Returns whether this result of the target shows what the migration has left there. The history then has that fact.
[[nodiscard]] bool settles_arrival(HistoryView history, const executor::OperationResult& result);

}  // namespace relevo::controller

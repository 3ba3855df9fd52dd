// Interprets operation histories: the role of each resource on each node, unresolved failures, unfinished live
// migrations, and the nodes that must be fenced as a result. Internal to the CIB readers and placement.cpp.
#pragma once

#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::scheduler {

/// Replays the entries of one record, and sets its role, pending operation, failure and bans.
void replay_history(ClusterState& cluster, HistoryIndex history);
/// If fencing is disabled, discards the state of resources on remote nodes that have no active connection.
/// replay_history() must have run for all records.
void discard_disconnected_state(ClusterState& cluster);
/// Compares the histories of the source and the target of each live migration, and corrects the role and the failure
/// in both records.
void complete_migrations(ClusterState& cluster);
/// Counts a resource as active on the target of a migration whose source has been fenced, so that it is stopped there.
/// Its agent could take a half-received guest for a running one, and a start would then do nothing.
void find_interrupted_migrations(ClusterState& cluster);
/// Sets Instance::migration. Instance::active must be filled in.
void find_migrations(ClusterState& cluster);
/// Sets Instance::incumbent. Instance::migration must be set.
void find_incumbents(ClusterState& cluster);
/// Limits the ban after a probe's "not configured" to its own node, if the agent had no such error on another one.
/// Agents return that code for a missing device too, so a node whose disks are late would stop the resource everywhere.
void limit_bans_of_probes(ClusterState& cluster);
/// Returns when a remote connection may be retried after its monitor has failed.
/// Returns nothing if no monitor has failed or `reconnect_interval` is not set.
[[nodiscard]] std::optional<WallTime> reconnects_at(const ClusterState& cluster, InstanceIndex connection);
/// Returns true if this record of a remote connection failed in its start or probe. The connection was never up there,
/// so the failure says nothing about the remote node and does not cause fencing.
[[nodiscard]] bool never_connected(const ClusterState& cluster, HistoryIndex connection);
/// Marks nodes as unclean or in standby where the histories or no-quorum-policy require it. Also derives the state of
/// remote, guest and bundle nodes from their connections.
void apply_histories_to_nodes(ClusterState& cluster);

}  // namespace relevo::scheduler

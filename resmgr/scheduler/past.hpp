// What histories mean: where something runs, what failed, which migration is half-way, which node has to be fenced for
// it. Internal to facts*.cpp and places.cpp.
#pragma once

#include "resmgr/scheduler/facts.hpp"

namespace relevo::scheduler {

/// Reads the events of one record and sets its role, failure and bans.
void conclude(Facts& facts, RecordIndex record);
/// Without fencing: what ran on remote nodes that nothing is connected to. Needs all records concluded.
void forget_disconnected(Facts& facts);
/// A live migration shows in two histories: sets roles at its target, adding a record where there is none.
void complete_migrations(Facts& facts);
/// Sets Instance::migration; needs instances with their active records.
void find_migrations(Facts& facts);
/// With `reconnect_interval`: when a remote connection may be tried again after its monitor has failed.
[[nodiscard]] std::optional<WallTime> reconnects_at(const Facts& facts, InstanceIndex connection);
/// Returns true if this record of a remote connection failed in its start or probe. The connection was never up there,
/// so the failure says nothing about the remote node and is no reason to fence it.
[[nodiscard]] bool never_connected(const Facts& facts, RecordIndex connection);
/// Nodes that histories make unclean or standby, and which remote, guest and inner nodes answer.
void judge_nodes(Facts& facts);

}  // namespace relevo::scheduler

// Answers questions about the state of a resource on a node from its history alone.
//
// Only the scheduler determines the exact state, because that also depends on the configuration (see
// resmgr/scheduler/input/op_history.cpp). The functions here resolve an uncertain history in different directions,
// according to the cost of a wrong answer for their callers. Warning: Do not replace one of them with another.
#pragma once

#include <optional>

#include "resmgr/history/node_history.hpp"

namespace relevo::op_history {

/// Returns whether the history has any entry other than a pending monitor. A pending probe gives no information.
[[nodiscard]] bool has_known_state(ResourceEntries resource);

/// What the history says about an instance that the scheduler counts as active.
struct ActiveInstance {
  bool promoted = false;          ///< The instance counts against promoted-max.
  bool operation_failed = false;  ///< The last operation failed. With on-fail=ignore, the instance may not count.
  bool found_by_probe = false;    ///< The cluster did not start the instance. A probe found it active.
};

/// Returns the instance only if the scheduler is certain to count it as active.
///
/// A node uses this to refuse a start or promote that would exceed a limit. Refusing an action of a correct plan would
/// keep the resource stopped, so an uncertain history counts as not active.
[[nodiscard]] std::optional<ActiveInstance> certainly_active(ResourceEntries resource);

/// Returns whether nothing proves that the resource is stopped. A pending or failed operation may have taken effect.
///
/// The scheduler uses this for a node that has left the cluster, where a wrong answer of "stopped" would start a second
/// instance.
[[nodiscard]] bool may_be_active(ResourceEntries resource);

/// Returns whether a live migration to this node is pending, or is later than the last operation. The resource may
/// have arrived even if migrate_from has not succeeded.
[[nodiscard]] bool may_have_arrived(ResourceEntries resource);

/// Returns whether a resource that may be active may also be promoted.
[[nodiscard]] bool may_be_promoted(ResourceEntries resource);

/// Returns whether the entry with the highest call ID leaves the resource active. A failure counts as active, unless
/// its exit code is "not running" or "not installed". A failed stop always counts as active.
///
/// A simulation uses this to choose among several histories of an anonymous clone. It ignores the execution status.
[[nodiscard]] bool newest_entry_shows_active(ResourceEntries resource);

/// Returns whether the last failure is newer than every start, stop and probe.
[[nodiscard]] bool has_failed_last(ResourceEntries resource);

}  // namespace relevo::op_history

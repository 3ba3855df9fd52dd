// Records the locks of the cluster property `shutdown-lock`, which the scheduler reads from the operation history.
//
// A lock is the attribute `shutdown-lock` of an `lrm_resource` element. Its value is the time of the shutdown request.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "resmgr/controller/replica/history_index.hpp"
#include "resmgr/executor/operation.hpp"

namespace relevo::controller {

/// Locks a resource that has stopped on a node that is shutting down, or ends its locks when it has been started.
/// The result must already be in the history.
void update_shutdown_locks(HistoryView history, std::string_view uuid, const executor::OperationResult& result);

/// Returns the locks of a node, by resource.
[[nodiscard]] std::map<std::string, std::string> shutdown_locks(HistoryView history, std::string_view uuid);

/// Adds the locks to a history that has been replaced, because a lock lasts until the resource starts again.
void restore_shutdown_locks(HistoryView history, std::string_view uuid,
                            const std::map<std::string, std::string>& locks);

/// Removes one lock. Returns whether it existed.
bool remove_shutdown_lock(HistoryView history, std::string_view uuid, std::string_view resource);

}  // namespace relevo::controller

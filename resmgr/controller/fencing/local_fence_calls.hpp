// Tracks the fencing and unfencing calls in this node's executor, so that they can be canceled when their fence has
// ended.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "resmgr/controller/replica/replica.hpp"
#include "resmgr/controller/types.hpp"

namespace relevo::controller {

/// Returns whether the call gives a node access to its storage. The `on` that completes a reboot does not.
[[nodiscard]] bool is_unfencing(const executor::Operation& call, const Replica& replica);

/// A call can wait in the executor's queue, or run, long after it was ordered. Without this check it could power off a
/// node that has rejoined and is running resources again, or give storage access back to a node that was fenced since.
class LocalFenceCalls {
 public:
  /// Records a call that the executor is about to get. Other operations are ignored.
  void began(const executor::Operation& operation, const Replica& replica);
  /// Records the end of a call. Other operations are ignored.
  void ended(const executor::Operation& operation);
  /// Records that the watchdog has completed the fence with this number, so its other calls are killed.
  void abandon(std::uint64_t number);
  /// Returns whether any `off` or `reboot` call is queued or running.
  [[nodiscard]] bool has_open_calls() const { return !calls_.empty(); }
  /// Returns whether an unfencing agent may be running that this node has not killed.
  [[nodiscard]] bool has_live_unfencing() const;
  /// Returns the commands that cancel the calls which are no longer justified.
  ///
  /// `is_connected` is false if this node has lost the cluster. `is_current` says whether `replica` is current.
  [[nodiscard]] std::vector<CancelFenceCalls> take_unwanted(const Replica& replica, bool is_connected, bool is_current);

 private:
  struct Calls {
    std::string target;
    int open = 0;              ///< the number of calls without a result
    bool is_dequeued = false;  ///< the executor has been asked to drop the calls that are still queued
    bool is_abandoned = false;
  };
  std::map<std::string, Calls> calls_, unfencings_;  ///< by transition key
};

}  // namespace relevo::controller

// Tracks the operations that leave a resource in an unknown state if this process dies.
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "resmgr/executor/operation.hpp"

namespace relevo::controller {

/// An operation that changes a resource is unsettled from the time it is requested until the resource is in a known
/// state again. That includes an operation that has failed and whose recovery has not run yet.
///
/// A probe cannot replace this list. It reports "not running" for a service that is half started, and for a systemd
/// unit whose start job is still queued.
class UnsettledOperations {
 public:
  /// Records that the operation was handed to the executor.
  void began(const executor::Operation& operation);
  /// Records a result from the executor.
  void ended(const executor::OperationResult& result);
  /// Takes over an operation that the previous process left unsettled.
  void inherit(const executor::Operation& operation);

  /// Returns the latest unsettled operation of each resource.
  [[nodiscard]] std::vector<executor::Operation> operations() const;
  [[nodiscard]] bool empty() const { return entries_.empty(); }
  /// Returns true if operations() has changed since the last call.
  [[nodiscard]] bool take_changed() { return std::exchange(changed_, false); }

 private:
  struct Entry {
    executor::Operation operation;
    int in_flight = 0;
  };
  std::map<std::string, Entry> entries_;  ///< by resource
  bool changed_ = false;
};

/// Returns the failed result that reports an operation which the previous process left unsettled.
/// `may_be_promoted` selects the result code "failed promoted", so that the DC demotes the instance before the stop.
[[nodiscard]] executor::OperationResult interrupted_result(const executor::Operation& operation, bool may_be_promoted,
                                                           WallTime now);

/// Returns a probe for the resource that a saved operation may have left running.
[[nodiscard]] executor::Operation probe_of(const executor::Operation& saved);

}  // namespace relevo::controller

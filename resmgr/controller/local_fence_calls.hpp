// The calls that this node's executor has been given to power a node off or cut it off from its storage.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "resmgr/controller/replica.hpp"
#include "resmgr/controller/types.hpp"

namespace relevo::controller {

class LocalFenceCalls {
 public:
  /// Records a call that the executor is about to get. Other operations are ignored.
  void began(const executor::Operation& operation);
  /// Records the end of a call. Other operations are ignored.
  void ended(const executor::Operation& operation);
  [[nodiscard]] bool has_open_calls() const { return !calls_.empty(); }
  /// Returns the commands that end the calls which the cluster no longer wants.
  ///
  /// `is_connected` is false if this node has lost the cluster. `is_current` says whether `replica` is current.
  [[nodiscard]] std::vector<CancelFenceCalls> take_unwanted(const Replica& replica, bool is_connected, bool is_current);

 private:
  struct Calls {
    std::string target;
    int open = 0;
    bool is_dequeued = false;  ///< the executor has been told to drop those that are still queued
  };
  std::map<std::string, Calls> calls_;  ///< by transition key
};

}  // namespace relevo::controller

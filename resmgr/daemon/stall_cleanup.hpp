// Clears the failures of starts that timed out while they waited for a stalled state directory.
//
// A failed start bans the resource from the node. That moves the service away during the stall, but the ban must end
// with it. Otherwise a stall of storage that all nodes share would keep the service down until an administrator cleans
// up.
//
// It also clears the failure of an address that the lease guard has removed, which says nothing about the address.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>

#include "common/io/loop.hpp"
#include "resmgr/controller/types.hpp"

namespace relevo::resmgr {

/// Sends its requests to the controller as a local client would.
class StallCleanup {
 public:
  StallCleanup(io::Loop& loop, std::function<void(controller::Input)> on_input);

  /// Notes that a start of the resource has failed for that reason.
  void add(const std::string& resource) { failed_.insert(resource); }
  /// Notes that the state directory of this node answers again.
  void on_disk_answered(const std::string& node);
  /// Checks whether the result follows a removal by the lease guard. `lease_dir` has the lease records.
  void on_result(const executor::OperationResult& result, const std::string& node, const std::string& lease_dir);
  /// Takes the replies to its requests, and repeats those that were refused. Call it with every output.
  void observe(const controller::Output& output);

 private:
  void send_later(const std::string& resource);

  std::function<void(controller::Input)> on_input_;
  io::Timer timer_;
  std::string node_;
  std::set<std::string> failed_, due_;
  std::map<std::uint64_t, std::string> sent_;  ///< resources by request ID
  std::uint64_t last_request_ = 0;
};

}  // namespace relevo::resmgr

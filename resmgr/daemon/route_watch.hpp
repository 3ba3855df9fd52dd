// Starts IPaddr2's route guard when an IPv4 route may use a leased address as its source. The guard restores such
// routes if the lease expires. It is a process of its own, so that it outlives this daemon.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "common/base/address.hpp"
#include "common/io/child.hpp"
#include "common/io/loop.hpp"
#include "common/io/readable.hpp"

namespace relevo::resmgr {

/// Listens for new routes, and starts the route guard if a leased address may be their source.
class RouteWatch {
 public:
  /// `agent` is the path of Relevo's IPaddr2. `record_dir` is the same as for the LeaseKeeper.
  RouteWatch(io::Loop& loop, std::string agent, std::string record_dir);

  /// Reports an active resource. It may have an address with routes that are older than this process.
  void on_active(const std::string& resource);

 private:
  void wait_for_events();
  void schedule_check();
  void check();

  io::Loop& loop_;
  std::string agent_, record_dir_;
  std::optional<io::Readable> events_;
  io::Timer timer_;
  bool is_check_scheduled_ = false;
  std::vector<Address> new_sources_;  ///< the sources of the routes added since the last check
  bool must_check_all_ = false;       ///< any leased address may be a source
  std::unique_ptr<io::Child> starter_;
  bool is_starter_running_ = false;
};

}  // namespace relevo::resmgr

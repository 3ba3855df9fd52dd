// Completes the start of a virtual IP once the host of the previous holder cannot have the address any more.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>

#include "common/io/loop.hpp"
#include "common/net/duplicate_probe.hpp"
#include "resmgr/controller/types.hpp"
#include "resmgr/daemon/address_announcer.hpp"
#include "resmgr/takeover/previous_holders.hpp"

namespace relevo::resmgr {

/// The host of a killed node answers for its addresses until their lifetimes end.
///
/// A client that asks meanwhile can learn the old MAC address, so each address is announced again afterwards. The
/// kernel would also take the old copy of an IPv6 address for a duplicate, so a takeover tests for one afterwards.
class AddressTakeovers {
 public:
  using FailResource = std::function<void(const std::string& resource, const UserMessage& reason)>;

  /// `lease_dir` is the directory of IPaddr2's lease records, and `lease` is the length without an extension.
  AddressTakeovers(io::Loop& loop, std::string node, std::string lease_dir, Duration lease, AddressAnnouncer& announcer,
                   FailResource fail_resource);

  /// Call it after each step of the controller, and before that step's operations.
  void observe(const controller::Output& output, const cib::Document& cib);
  /// Call it before an operation is queued. Returns true for a start that must skip duplicate address detection.
  [[nodiscard]] bool on_operation(const executor::Operation& operation, const cib::Document& cib);
  /// Call it with each result of the executor.
  void on_result(const executor::OperationResult& result);
  /// Starts every address without duplicate detection, because another process watches for duplicates.
  void skip_duplicate_detection() { detects_duplicates_ = false; }

 private:
  /// What remains to be done for one address.
  struct Tasks {
    std::set<Instant> announcements;
    Instant probe = Instant::max();
  };

  void schedule(Instant time);
  void run_due_tasks();
  void begin_probe(const std::vector<std::string>& resources);
  void end_probe();

  io::Loop& loop_;
  std::string node_, lease_dir_;
  Duration lease_, extension_{};
  AddressAnnouncer& announcer_;
  FailResource fail_resource_;
  bool may_renew_ = false;
  bool detects_duplicates_ = true;
  takeover::PreviousHolders holders_;
  // All maps are by resource.
  std::map<std::string, takeover::PreviousHolder> untested_starts_;
  std::map<std::string, Tasks> tasks_;
  std::map<std::string, std::pair<Address, std::string>> probed_;  ///< the address and its interface
  std::unique_ptr<net::DuplicateProbe> probe_;
  Instant next_run_ = Instant::max();
  io::Timer task_timer_, probe_timer_;
};

}  // namespace relevo::resmgr

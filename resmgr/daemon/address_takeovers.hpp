// Handles the time around the start of a virtual IP in which the host of the previous holder may still have it.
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
#include "resmgr/daemon/leftover_watch.hpp"
#include "resmgr/takeover/previous_holders.hpp"

namespace relevo::resmgr {

/// The host of a killed node answers for its addresses until their lifetimes end.
///
/// A start waits for that, but the probes cannot reach a host that is paused or cut off. A client can then learn the
/// old MAC address, so each address is announced again afterwards. The kernel's duplicate detection would delay an IPv6
/// address by a second, so a takeover tests for a duplicate afterwards.
class AddressTakeovers {
 public:
  using FailResource = std::function<void(const std::string& resource, const UserMessage& reason)>;

  /// `lease_dir` is the directory of IPaddr2's lease records, and `lease` is the length without an extension.
  AddressTakeovers(io::Loop& loop, std::string node, std::string lease_dir, Duration lease, AddressAnnouncer& announcer,
                   FailResource fail_resource, LeftoverWatch::OnFreed on_freed);

  /// Call it after each step of the controller, and before that step's operations.
  void observe(const controller::Output& output, const cib::Document& cib, bool is_quorate);
  /// Call it before an operation is queued. Returns true for a start that must skip duplicate address detection.
  [[nodiscard]] bool on_operation(const executor::Operation& operation, const cib::Document& cib);
  /// Call it with each result of the executor.
  void on_result(const executor::OperationResult& result);
  /// Returns whether the start of the resource must wait, because a lost node may still have its address.
  [[nodiscard]] bool is_held(const std::string& resource) const { return leftovers_.is_held(resource); }
  /// Selects the behavior for `relevo run`, which has shorter lifetimes and watches for duplicates itself.
  void use_foreground_mode() {
    is_foreground_ = true;
    leftovers_.probe_every_start();
  }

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
  bool may_renew_ = false, is_quorate_ = false;
  bool is_foreground_ = false;
  takeover::PreviousHolders holders_;
  LeftoverWatch leftovers_;
  // All maps are by resource.
  std::map<std::string, takeover::PreviousHolder> untested_starts_;
  std::map<std::string, Tasks> tasks_;
  std::map<std::string, std::pair<Address, std::string>> probed_;  ///< the address and its interface
  std::unique_ptr<net::DuplicateProbe> probe_;
  Instant next_run_ = Instant::max();
  io::Timer task_timer_, probe_timer_;
};

}  // namespace relevo::resmgr

// Renews the kernel lifetime of the addresses that our IPaddr2 has in its care, while the controller allows it.
// It never decides what should run. It adds an address only to undo a removal by a network manager. On a host that is
// cut off it takes the addresses away.
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "common/base/note.hpp"
#include "common/io/loop.hpp"

namespace relevo::resmgr {

class LeaseGuard;

struct LeaseKeeperOptions {
  std::string record_folder;  ///< AgentRunner::state_folder()
  Duration period = std::chrono::milliseconds(800);
  LeaseGuard* guard = nullptr;  ///< without a guard, each renewal changes the lifetime in the kernel
  /// With a guard, the kernel's lifetime is up to this much longer than the lease, and changes once in that time.
  /// It still ends the lease if the guard is killed or frozen together with this process. Unit: s.
  std::uint32_t guarded_margin = 6;
  /// Returns whether the guard may have removed the address of this resource. Its loss is then not reported.
  std::function<bool(const std::string& resource)> is_given_up{};
};

/// Every `period`, or a little earlier or later when the process is awake then: looks whether the addresses of active
/// resources that have a lease record are there, and extends them before half of the lease is over. It looks at once
/// when an address was removed. Resources without a record (other agents, no lease) are ignored.
class LeaseKeeper {
 public:
  LeaseKeeper(io::Loop& loop, LeaseKeeperOptions options);
  ~LeaseKeeper();

  /// While false nothing is renewed or reported and the kernel drops the addresses by itself. Starts as false.
  void allow(bool allowed);
  /// Every renewal lasts so much longer than the agent asked for, rounded up to whole seconds.
  void set_extension(Duration extension);
  /// Adds or removes an active resource. It need not be an address.
  void set_active(const std::string& resource, bool is_active);
  /// Which of them are not managed now: their addresses have no end, those of all others a lease. Until this is called,
  /// an address without an end is left as it is.
  void set_unmanaged(std::set<std::string> resources);
  /// Takes the addresses of all managed resources from the host at once. Their agents were told to stop, and may take
  /// longer than the others wait; they find their work done.
  void drop_addresses();
  /// The interfaces that have a carrier.
  void set_links(std::set<std::string> up);
  /// Called for a resource whose address is on an interface without a carrier: at once, then every few seconds while it
  /// is there.
  void on_stranded(std::function<void(const std::string& resource)> handler);
  /// Called once when the address of an active resource is gone from the kernel; again only after it was back.
  void on_lost(std::function<void(const std::string& resource, const UserMessage& reason)> handler);
  void on_note(std::function<void(const Note&)> handler);

 private:
  struct Impl;
  std::shared_ptr<Impl> impl_;
};

}  // namespace relevo::resmgr

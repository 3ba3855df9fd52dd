// Announces virtual IPs again (gratuitous ARP, or neighbor advertisements) after a split-brain or a takeover, when some
// neighbors still send to a node that has released the address. It never adds or removes an address.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "common/io/fd.hpp"
#include "common/io/loop.hpp"
#include "resmgr/controller/types.hpp"

namespace relevo::resmgr {

/// Sends the announcements that the controller requests with a Claim.
class AddressAnnouncer {
 public:
  /// `lease_dir` is the directory of IPaddr2's lease records. Resources without a record are ignored.
  AddressAnnouncer(io::Loop& loop, std::string lease_dir)
      : lease_dir_(std::move(lease_dir)), first_timer_(loop), repeat_timer_(loop) {}

  /// Announces the resource's address now and twice more, because a packet may be lost. `arp_count=0` disables that.
  /// If another node also had the address, a marker file tells the tracker to run its notify scripts again.
  void announce_claim(const controller::Claim& claim);
  /// Announces the addresses that this host still has, once and now.
  void announce_once(const std::vector<std::string>& resources);
  /// Returns false if the parameters of the address disable announcements.
  [[nodiscard]] static bool is_announced(const executor::Operation& started);

 private:
  struct Pending {
    int remaining = 0;  ///< announcements
    bool was_contested = false;
  };
  void announce(std::map<std::string, Pending>& claims);
  void repeat();

  std::string lease_dir_;
  io::Timer first_timer_, repeat_timer_;
  io::Fd arp_socket_;  ///< stays open, because a close for each of many addresses would let their leases expire
  std::map<std::string, Pending> new_, repeated_;  ///< by resource
};

}  // namespace relevo::resmgr

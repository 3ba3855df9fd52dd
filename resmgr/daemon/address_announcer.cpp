// Sends and repeats the announcements for virtual IPs that stay on this node.
#include "resmgr/daemon/address_announcer.hpp"

#include "common/io/file.hpp"
#include "common/net/announce.hpp"
#include "common/net/host.hpp"
#include "common/net/lease.hpp"
#include "resmgr/model/via.hpp"

namespace relevo::resmgr {
namespace {

constexpr int repetitions = 2;
constexpr Duration announce_interval = std::chrono::milliseconds(200);

}  // namespace

bool AddressAnnouncer::is_announced(const executor::Operation& started) {
  const auto count = started.parameters.find("arp_count");
  const auto via = started.parameters.find(model::via_parameter);
  return (count == started.parameters.end() || count->second != "0") &&
         (via == started.parameters.end() || via->second == "arp");
}

void AddressAnnouncer::announce_once(const std::vector<std::string>& resources) {
  std::map<std::string, Pending> claims;
  for (const auto& resource : resources) claims[resource].remaining = 1;
  announce(claims);
}

void AddressAnnouncer::announce_claim(const controller::Claim& claim) {
  const auto& started = claim.started;
  // The claims that arrive together share one listing of the addresses.
  if (new_.empty())
    first_timer_.after(std::chrono::milliseconds(2), [this] {
      announce(new_);
      if (repeated_.empty()) repeat_timer_.after(announce_interval, [this] { repeat(); });
      for (const auto& [resource, pending] : std::exchange(new_, {})) repeated_[resource] = pending;
    });
  auto& pending = new_[started.resource];
  pending = {is_announced(started) ? 1 + repetitions : 0, pending.was_contested || claim.was_contested};
}

/// A stop removes the lease record and waits for the lock, so an address that has moved is never announced.
void AddressAnnouncer::announce(std::map<std::string, Pending>& claims) {
  const net::RenewalLock lock(lease_dir_);
  net::Host host;
  for (auto& [resource, pending] : claims) {
    const auto record = net::read_lease(lease_dir_, resource);
    const auto* address = record ? net::find_leased(host, *record) : nullptr;
    const auto* link = address != nullptr ? host.find_link(address->interface) : nullptr;
    if (link == nullptr) {
      pending.remaining = 0;
      continue;
    }
    if (std::exchange(pending.was_contested, false))
      (void)io::write_file_durably(net::claim_path(lease_dir_, ip_text(address->ip)), "", 0644);
    if (!arp_socket_.valid()) arp_socket_.reset(net::open_arp_socket());
    // A send error is ignored, because the announcement is repeated.
    if (pending.remaining-- > 0) (void)net::announce(*link, address->ip, arp_socket_.get());
  }
  std::erase_if(claims, [](const auto& one) { return one.second.remaining <= 0; });
}

void AddressAnnouncer::repeat() {
  announce(repeated_);
  if (!repeated_.empty()) repeat_timer_.after(announce_interval, [this] { repeat(); });
}

}  // namespace relevo::resmgr

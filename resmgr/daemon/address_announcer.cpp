// Sends and repeats the announcements for virtual IPs that stay on this node.
#include "resmgr/daemon/address_announcer.hpp"

#include "common/io/file.hpp"
#include "common/net/announce.hpp"
#include "common/net/lease.hpp"

namespace relevo::resmgr {
namespace {

constexpr int repetitions = 2;
constexpr Duration announce_interval = std::chrono::milliseconds(200);

}  // namespace

void AddressAnnouncer::announce_claim(const controller::Claim& claim) {
  const auto& started = claim.started;
  const auto count = started.parameters.find("arp_count");
  const bool is_silent = count != started.parameters.end() && count->second == "0";
  const auto address = announce(started.resource, is_silent);
  if (address.empty()) return;
  if (claim.was_contested) (void)io::write_file_durably(net::claim_path(lease_dir_, address), "", 0644);
  if (is_silent) return;
  if (remaining_.empty()) timer_.after(announce_interval, [this] { repeat(); });
  remaining_[started.resource] = repetitions;
}

/// Holds the lock of the lease record while it announces. A stop takes that lock and removes the record first, so an
/// address that has moved to another node is never announced.
std::string AddressAnnouncer::announce(const std::string& resource, bool is_silent) {
  const auto lease = net::try_hold_lease(lease_dir_, resource);
  if (!lease) return {};
  const auto& record = lease->record();
  const auto all = net::addresses();
  if (!all || net::find_leased(*all, record) == nullptr) return {};
  if (!arp_socket_.valid()) arp_socket_.reset(net::open_arp_socket());
  // A send error is ignored, because the announcement is repeated.
  if (const auto link = net::find_link(record.interface_name); link && !is_silent)
    (void)net::announce(*link, record.ip, arp_socket_.get());
  return ip_text(record.ip);
}

void AddressAnnouncer::repeat() {
  for (auto& [resource, remaining] : remaining_) remaining = announce(resource, false).empty() ? 0 : remaining - 1;
  std::erase_if(remaining_, [](const auto& one) { return one.second == 0; });
  if (!remaining_.empty()) timer_.after(announce_interval, [this] { repeat(); });
}

}  // namespace relevo::resmgr

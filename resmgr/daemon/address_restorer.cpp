// Decides whether a missing address is put back, and adds it as it was last seen.
#include "resmgr/daemon/address_restorer.hpp"

#include <algorithm>
#include <set>

#include "common/net/host.hpp"
#include "common/net/source_routes.hpp"

namespace relevo::resmgr {
namespace {

/// One reconfiguration removes an address a few times. More removals than this count as a failure of the resource.
constexpr std::size_t max_restorations = 30;
constexpr Duration restoration_period = 10s;
/// How long after a removal the host's own address is still made the primary one. DHCP can take that long.
constexpr Duration reordering_period = 60s;

}  // namespace

void AddressRestorer::note_renewal(const std::string& resource, const net::InterfaceAddress& address, Instant end) {
  auto& entry = entries_[resource];
  entry.address = address;
  entry.lease_end = end;
  entry.must_be_secondary = entry.must_be_secondary || address.is_secondary;
}

void AddressRestorer::note_extension(Instant from, Instant to) {
  for (auto& [resource, entry] : entries_)
    if (entry.lease_end == from) entry.lease_end = to;
}

void AddressRestorer::note_removals(const std::vector<net::AddressRemoval>& removals, Instant now) {
  if (entries_.empty() || removals.empty()) return;
  std::map<std::uint32_t, bool> is_manager;
  std::map<Address, bool> is_by_manager;
  for (const auto& removal : removals) {
    const auto [sender, is_new] = is_manager.try_emplace(removal.sender);
    if (is_new) sender->second = net::is_network_manager(removal.sender);
    if (sender->second && removal.sender != 0) last_reconfiguration_ = now;
    is_by_manager[removal.ip] = sender->second;
  }
  for (auto& [resource, entry] : entries_)
    if (const auto found = is_by_manager.find(entry.address.ip); found != is_by_manager.end())
      entry.is_removed_by_manager = found->second;
}

void AddressRestorer::begin_round(net::Host& host, const std::map<std::string, net::LeaseRecord>& records) {
  // A virtual IP that is starting has no record yet, but a lifetime of a few seconds.
  constexpr std::uint32_t min_lifetime = 10;
  std::set<Address> lasting;
  for (const auto& [ip, address] : *host.addresses())
    if (address.valid_lft >= min_lifetime && !net::is_link_local(ip)) lasting.emplace_hint(lasting.end(), ip);
  for (const auto& [resource, record] : records) lasting.erase(record.ip);
  // A stop removes the record before the address.
  for (const auto& [resource, entry] : entries_) lasting.erase(entry.address.ip);
  own_.clear();
  for (const auto& [ip, address] : *host.addresses())
    if (lasting.contains(ip)) own_.push_back(address);
}

bool AddressRestorer::is_busy(Instant now) const {
  return (last_reconfiguration_ && now - *last_reconfiguration_ <= reordering_period) ||
         (last_restoration_ && now - *last_restoration_ <= restoration_period);
}

AddressRestorer::Outcome AddressRestorer::restore(const std::string& resource, const net::LeaseRecord& record,
                                                  net::Host& host, Instant now) {
  const auto found = entries_.find(resource);
  if (found == entries_.end()) return Outcome::lost;
  auto& entry = found->second;
  if (!entry.missing_since) entry.missing_since = now;
  if (entry.awaits_own_address) entry.is_removed_by_manager = true;
  // The kernel drops its reports in a burst, and the sender is then unknown.
  if (!entry.is_removed_by_manager) entry.is_removed_by_manager = net::is_network_manager(0);
  std::erase_if(entry.restorations, [&](Instant time) { return now - time > restoration_period; });
  if (!*entry.is_removed_by_manager || entry.address.ip != record.ip || entry.address.prefix != record.prefix ||
      now >= entry.lease_end || now - *entry.missing_since >= net::restoration_time ||
      entry.restorations.size() >= max_restorations) {
    entries_.erase(found);
    return Outcome::lost;
  }
  // A manager can also delete the interface or disable IPv6 on it for a moment.
  const auto* link = host.find_link(record.interface_name);
  if (link == nullptr || has_lost_own_address(entry, link->index, now) || !add(entry, record, host, now))
    return Outcome::try_again;
  entry.awaits_own_address = false;
  entry.restorations.push_back(now);
  last_restoration_ = now;
  entry.missing_since.reset();
  entry.is_removed_by_manager.reset();
  return Outcome::restored;
}

bool AddressRestorer::complete(const std::string& resource, const net::LeaseRecord& record,
                               const net::InterfaceAddress& address, net::Host& host, Instant now) {
  // The first round must already see the host's own address, because it can be gone by the second one.
  auto& entry = entries_[resource];
  entry.address = address;
  entry.missing_since.reset();
  entry.awaits_own_address = false;
  const bool was_restored = !entry.restorations.empty() && now - entry.restorations.back() < restoration_period;
  if (was_restored) net::reattach_routes(record_dir_, address.ip);
  if (has_lost_own_address(entry, address.interface, now) && was_restored) {
    entry.awaits_own_address = net::remove_address(address, record.interface_name).has_value();
    return entry.awaits_own_address;
  }
  // If the host's own address was added again after this one, the kernel uses this one as the source of connections.
  const auto is_own_behind_it = [&](const net::InterfaceAddress& other) {
    return other.is_secondary && other.interface == address.interface && other.prefix == address.prefix &&
           net::in_network(other.ip, address.ip, address.prefix);
  };
  if (!entry.must_be_secondary || address.is_secondary || now >= entry.lease_end || !last_reconfiguration_ ||
      now - *last_reconfiguration_ > reordering_period || std::ranges::none_of(own_, is_own_behind_it))
    return false;
  const auto link = net::find_link(record.interface_name);
  if (!link || !net::promote_secondaries(*link)) return false;
  if (const auto routes = net::source_routes()) net::detach_routes(record_dir_, address, *routes);
  if (net::remove_address(address, link->name) && add(entry, record, host, now))
    net::reattach_routes(record_dir_, address.ip);
  return true;
}

/// Without its own address, the host may be unreachable for the other nodes, which then take over. A virtual IP that
/// was put back on that interface would be active twice.
bool AddressRestorer::has_lost_own_address(Entry& entry, int interface, Instant now) const {
  const bool has_one = std::ranges::any_of(own_, [&](const net::InterfaceAddress& other) {
    return other.interface == interface && other.ip.family == entry.address.ip.family;
  });
  if (has_one) entry.own_address_seen = now;
  return !has_one && entry.own_address_seen && now - *entry.own_address_seen < restoration_period;
}

bool AddressRestorer::add(Entry& entry, const net::LeaseRecord& record, net::Host& host, Instant now) {
  const auto* link = host.find_link(record.interface_name);
  if (link == nullptr) return false;
  auto address = entry.address;
  address.interface = link->index;
  // The address was in use here a moment ago, and duplicate address detection would take a second.
  address.no_dad = true;
  address.valid_lft =
      static_cast<std::uint32_t>(std::chrono::ceil<std::chrono::seconds>(entry.lease_end - now).count());
  if (address.preferred_lft != 0) address.preferred_lft = address.valid_lft;
  if (address.ip.family == Address::Family::v4) host.promote_secondaries(*link);
  const auto added = host.add_address(address, link->name);
  return added || added.error().kind == ErrorKind::exists;
}

}  // namespace relevo::resmgr

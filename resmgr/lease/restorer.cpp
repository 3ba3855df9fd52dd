// Decides whether a missing address is put back, and adds it as it was last seen.
#include "resmgr/lease/restorer.hpp"

#include <algorithm>
#include <set>

#include "common/base/subnet.hpp"

namespace relevo::lease {
namespace {

/// One reconfiguration removes an address a few times. More removals than this count as a failure of the resource.
constexpr std::size_t max_restorations = 30;
constexpr Duration restoration_period = 10s;
/// How long after a removal the host's own address is still made the primary one. DHCP can take that long.
constexpr Duration reordering_period = 60s;

}  // namespace

void Restorer::note_renewal(const std::string& resource, const InterfaceAddress& address, Instant end) {
  auto& entry = entries_[resource];
  entry.address = address;
  entry.lease_end = end;
  entry.must_be_secondary = entry.must_be_secondary || address.is_secondary;
}

void Restorer::note_extension(Instant from, Instant to) {
  for (auto& [resource, entry] : entries_)
    if (entry.lease_end == from) entry.lease_end = to;
}

void Restorer::read_removals() {
  std::map<Address, bool> is_by_manager;
  for (const auto& removal : node_.read_removals()) {
    if (removal.is_by_manager && removal.is_sender_known) last_reconfiguration_ = node_.now();
    is_by_manager[removal.ip] = removal.is_by_manager;
  }
  if (is_by_manager.empty()) return;
  for (auto& [resource, entry] : entries_)
    if (const auto found = is_by_manager.find(entry.address.ip); found != is_by_manager.end())
      entry.is_removed_by_manager = found->second;
}

void Restorer::begin_round(const Records& records) {
  // A virtual IP that is starting has no record yet, but a lifetime of a few seconds.
  constexpr std::uint32_t min_lifetime = 10;
  std::set<Address> lasting;
  for (const auto& [ip, address] : node_.addresses())
    if (address.valid_lft >= min_lifetime && !net::is_link_local(ip)) lasting.emplace_hint(lasting.end(), ip);
  for (const auto& [resource, record] : records) lasting.erase(record.ip);
  // A stop removes the record before the address.
  for (const auto& [resource, entry] : entries_) lasting.erase(entry.address.ip);
  own_.clear();
  for (const auto& [ip, address] : node_.addresses())
    if (lasting.contains(ip)) own_.push_back(address);
}

bool Restorer::is_busy(Instant now) const {
  return (last_reconfiguration_ && now - *last_reconfiguration_ <= reordering_period) ||
         (last_restoration_ && now - *last_restoration_ <= restoration_period);
}

Restorer::Outcome Restorer::restore(const std::string& resource, const Record& record) {
  const auto now = node_.now();
  const auto found = entries_.find(resource);
  if (found == entries_.end()) return Outcome::lost;
  auto& entry = found->second;
  if (!entry.missing_since) entry.missing_since = now;
  if (entry.awaits_own_address) entry.is_removed_by_manager = true;
  // The kernel drops its reports in a burst, and the sender is then unknown.
  if (!entry.is_removed_by_manager) entry.is_removed_by_manager = node_.has_network_manager();
  std::erase_if(entry.restorations, [&](Instant time) { return now - time > restoration_period; });
  if (!*entry.is_removed_by_manager || entry.address.ip != record.ip || entry.address.prefix != record.prefix ||
      now >= entry.lease_end || now - *entry.missing_since >= net::restoration_time ||
      entry.restorations.size() >= max_restorations) {
    entries_.erase(found);
    return Outcome::lost;
  }
  // A manager can also delete the interface or disable IPv6 on it for a moment.
  const auto interface = node_.interface_index(record.interface_name);
  if (!interface || has_lost_own_address(entry, *interface, now) || !add(entry, record)) return Outcome::try_again;
  entry.awaits_own_address = false;
  entry.restorations.push_back(now);
  last_restoration_ = now;
  entry.missing_since.reset();
  entry.is_removed_by_manager.reset();
  return Outcome::restored;
}

bool Restorer::complete(const std::string& resource, const Record& record, const InterfaceAddress& address) {
  const auto now = node_.now();
  // The first round must already see the host's own address, because it can be gone by the second one.
  auto& entry = entries_[resource];
  entry.address = address;
  entry.missing_since.reset();
  entry.awaits_own_address = false;
  const bool was_restored = !entry.restorations.empty() && now - entry.restorations.back() < restoration_period;
  if (was_restored) node_.reattach_routes(address.ip);
  if (has_lost_own_address(entry, address.interface, now) && was_restored) {
    entry.awaits_own_address = node_.remove(address, record.interface_name).has_value();
    return entry.awaits_own_address;
  }
  // If the host's own address was added again after this one, the kernel uses this one as the source of connections.
  const auto is_own_behind_it = [&](const InterfaceAddress& other) {
    return other.is_secondary && other.interface == address.interface && other.prefix == address.prefix &&
           is_in_subnet(other.ip, address.ip, address.prefix);
  };
  if (!entry.must_be_secondary || address.is_secondary || now >= entry.lease_end || !last_reconfiguration_ ||
      now - *last_reconfiguration_ > reordering_period || std::ranges::none_of(own_, is_own_behind_it))
    return false;
  if (!node_.promote_secondaries(record.interface_name)) return false;
  node_.detach_routes(address);
  if (node_.remove(address, record.interface_name) && add(entry, record)) node_.reattach_routes(address.ip);
  return true;
}

/// Without its own address, the host may be unreachable for the other nodes, which then take over. A virtual IP that
/// was put back on that interface would be active twice.
bool Restorer::has_lost_own_address(Entry& entry, int interface, Instant now) const {
  const bool has_one = std::ranges::any_of(own_, [&](const InterfaceAddress& other) {
    return other.interface == interface && other.ip.family == entry.address.ip.family;
  });
  if (has_one) entry.own_address_seen = now;
  return !has_one && entry.own_address_seen && now - *entry.own_address_seen < restoration_period;
}

bool Restorer::add(Entry& entry, const Record& record) {
  const auto interface = node_.interface_index(record.interface_name);
  auto address = entry.address;
  address.valid_lft = seconds_until(entry.lease_end, node_.now());
  if (!interface || address.valid_lft == 0) return false;
  address.interface = *interface;
  // The address was in use here a moment ago, and duplicate address detection would take a second.
  address.no_dad = true;
  if (address.preferred_lft != 0) address.preferred_lft = address.valid_lft;
  if (address.ip.family == Address::Family::v4) node_.promote_secondaries(record.interface_name);
  const auto added = node_.add(address, record.interface_name);
  return added || added.error().kind == ErrorKind::exists;
}

}  // namespace relevo::lease

// Each resource gets an address of its own when it is first mentioned.
#include "tests/sim/cluster/kernel.hpp"

#include <algorithm>

namespace relevo::sim {

lease::Record Kernel::record_of(const std::string& resource) {
  auto known = std::ranges::find(resources_, resource);
  if (known == resources_.end()) known = resources_.insert(known, resource);
  Address ip{Address::Family::v4};
  ip.bytes[3] = static_cast<std::uint8_t>(known - resources_.begin());
  return {ip, 32, "eth0", net::default_lease};
}

void Kernel::start(const std::string& resource) {
  expire();
  const auto& record = records_[resource] = record_of(resource);
  put(record.ip, static_cast<std::uint32_t>(record.lease.count()));
}

void Kernel::stop(const std::string& resource) {
  records_.erase(resource);
  take_away(resource, Cause::stop);
}

void Kernel::expire() {
  for (auto one = present_.begin(); one != present_.end();)
    if (const auto [ip, present] = *one++; present.expires <= clock_) erase(ip, Cause::expiry);
}

bool Kernel::has(const std::string& resource) {
  expire();
  return present_.contains(record_of(resource).ip);
}

Status Kernel::list() {
  expire();
  listed_.clear();
  for (const auto& [ip, present] : present_) {
    net::InterfaceAddress address;
    address.ip = ip;
    address.interface = 1;
    address.created = present.created;
    if (present.expires != Instant::max()) address.valid_lft = lease::seconds_until(present.expires, clock_);
    listed_.emplace(ip, address);
  }
  return {};
}

Status Kernel::set_lifetime(const net::InterfaceAddress& address, std::uint32_t seconds, const std::string&) {
  put(address.ip, seconds);
  return {};
}

Status Kernel::add(const net::InterfaceAddress& address, const std::string&) {
  if (present_.contains(address.ip)) return fail(ErrorKind::exists, verbatim("File exists"));
  put(address.ip, address.valid_lft);
  listed_.emplace(address.ip, address);
  return {};
}

Status Kernel::remove(const net::InterfaceAddress& address, const std::string&) {
  const auto ip = address.ip;
  listed_.erase(ip);
  return erase(ip, Cause::command) ? Status() : fail(ErrorKind::not_found, verbatim("Address not found"));
}

void Kernel::put(const Address& ip, std::uint32_t seconds) {
  const auto [one, is_new] = present_.try_emplace(ip);
  one->second.expires = seconds == net::forever ? Instant::max() : clock_ + std::chrono::seconds(seconds);
  if (!is_new) return;
  one->second.created = ++creations_;
  on_added(resources_.at(ip.bytes[3]));
}

bool Kernel::erase(const Address& ip, Cause cause) {
  if (present_.erase(ip) == 0) return false;
  removals_.push_back({ip, cause == Cause::manager, cause != Cause::expiry});
  on_removed(resources_.at(ip.bytes[3]), cause);
  return true;
}

}  // namespace relevo::sim

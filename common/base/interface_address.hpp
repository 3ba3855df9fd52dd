// An IP address on an interface, and the record of its lease, as plain values. `common/net` reads and changes them.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "common/base/address.hpp"

namespace relevo::net {

/// A lifetime without an end.
constexpr std::uint32_t forever = 0xffffffffU;

struct InterfaceAddress {
  Address ip;
  std::uint8_t prefix = 32;
  int interface = 0;  ///< index
  std::string label;  ///< IPv4 only; empty: the interface's name
  std::optional<Address> broadcast;
  std::optional<Address> peer;                                 ///< of a point-to-point address
  std::uint32_t valid_lft = forever, preferred_lft = forever;  ///< Unit: s.
  bool no_dad = false;                                         ///< IPv6: do not look for a duplicate
  bool no_prefix_route = false;
  std::optional<std::uint32_t> metric;
  bool tentative = false, dad_failed = false;  ///< as listed; ignored when added
  bool is_secondary = false;                   ///< as listed: the interface has an older IPv4 address in this subnet
  std::uint32_t created = 0;                   ///< as listed: another one after it was removed and added. Unit: 10 ms.
};

using InterfaceAddresses = std::multimap<Address, InterfaceAddress>;

/// Returns whether the address is in fe80::/10.
[[nodiscard]] inline bool is_link_local(const Address& ip) {
  return ip.family == Address::Family::v6 && ip.bytes[0] == 0xfe && (ip.bytes[1] & 0xc0) == 0x80;
}

/// Returns whether the address should be the last one to be removed from its subnet. When a primary IPv4 address is
/// removed, the kernel rebuilds the routes of all secondary ones.
[[nodiscard]] inline bool is_primary(const InterfaceAddress& address) {
  return address.ip.family == Address::Family::v4 && !address.is_secondary;
}

/// What IPaddr2 records about an address that it has added with a limited lifetime.
struct LeaseRecord {
  Address ip;
  std::uint8_t prefix = 32;
  std::string interface_name;
  std::chrono::seconds lease{0};
};

/// The lease that the resource manager tells IPaddr2 to use.
inline constexpr std::chrono::seconds default_lease{2};
/// How long the resource manager tries to put back an address that a network manager has removed.
inline constexpr std::chrono::seconds restoration_time{1};

/// Returns the address of the record. `interface` is the index of the record's interface. If no interface has that name
/// any more, the address can be on any one.
[[nodiscard]] inline const InterfaceAddress* find_leased(const InterfaceAddresses& all, const LeaseRecord& record,
                                                         std::optional<int> interface) {
  for (auto [one, end] = all.equal_range(record.ip); one != end; ++one)
    if ((!interface || one->second.interface == *interface) && one->second.prefix == record.prefix) return &one->second;
  return nullptr;
}

}  // namespace relevo::net

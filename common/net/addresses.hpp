// The IP addresses on this host's interfaces: list, add, extend, remove.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "common/base/address.hpp"
#include "common/base/result.hpp"

namespace relevo::net {

class Netlink;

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

/// All addresses of both families, in the kernel's order.
Result<std::vector<InterfaceAddress>> addresses();
/// Without `socket`, each of these changes opens its own.
/// Errors: exists, permission, failed; each names address and `interface_name`.
Status add_address(const InterfaceAddress& address, const std::string& interface_name, Netlink* socket = nullptr);
/// Sets the lifetimes of an address that exists. The kernel adds a missing one: look first, under a lock that keeps
/// whoever removes it waiting (lease.hpp).
Status extend_address(const InterfaceAddress& address, const std::string& interface_name, Netlink* socket = nullptr);
/// Errors: not_found, permission, failed.
Status remove_address(const InterfaceAddress& address, const std::string& interface_name, Netlink* socket = nullptr);

/// `address` lies in the network of `network`/`prefix`.
[[nodiscard]] bool in_network(const Address& address, const Address& network, std::uint8_t prefix);
/// Returns whether the address is in fe80::/10.
[[nodiscard]] bool is_link_local(const Address& ip);
/// The lowest address of the network (IPv4).
[[nodiscard]] Address network_of(const Address& address, std::uint8_t prefix);
/// The highest address of the network (IPv4).
[[nodiscard]] Address broadcast_of(const Address& address, std::uint8_t prefix);

}  // namespace relevo::net

// The IP addresses on this host's interfaces: list, add, extend, remove.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "common/base/address.hpp"
#include "common/base/interface_address.hpp"
#include "common/base/result.hpp"

namespace relevo::net {

class Netlink;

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
/// The lowest address of the network (IPv4).
[[nodiscard]] Address network_of(const Address& address, std::uint8_t prefix);
/// The highest address of the network (IPv4).
[[nodiscard]] Address broadcast_of(const Address& address, std::uint8_t prefix);

}  // namespace relevo::net

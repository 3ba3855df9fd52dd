// Reports the addresses that are removed from this host, and whether a network manager has removed them.
#pragma once

#include <cstdint>
#include <vector>

#include "common/base/address.hpp"

namespace relevo::net {

/// A removed address.
struct AddressRemoval {
  Address ip;
  /// The netlink port of the program that asked for the removal. It is 0 for an expired address, and always for IPv6.
  std::uint32_t sender = 0;
};

/// Returns a non-blocking netlink socket that reports only removed addresses, or -1. The caller owns it.
[[nodiscard]] int open_address_removals();

/// Reads all waiting reports from that socket.
[[nodiscard]] std::vector<AddressRemoval> read_address_removals(int socket);

/// Returns whether `sender` is a network manager.
///
/// A manager sends its requests on the socket on which it watches the addresses, which `ip` does not do.
/// If the sender is 0, the result is whether NetworkManager or systemd-networkd has run on this host since the boot.
[[nodiscard]] bool is_network_manager(std::uint32_t sender);

}  // namespace relevo::net

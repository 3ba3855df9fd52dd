// Keeps IPv4 routes alive when the address that they use as their source (`src`) leaves the host.
//
// Linux deletes such routes together with the address. With IPsrcaddr these are the default route and the route to
// the node's own subnet. IPv6 needs none of this: there the kernel keeps the route and clears its source.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "common/net/addresses.hpp"

namespace relevo::net {

/// An IPv4 route with a preferred source address, from any table except `local`.
struct SourceRoute {
  Address source;
  std::vector<char> message;  ///< as the kernel lists it
  /// Compares the routes, and not the requests that have listed them.
  [[nodiscard]] bool operator==(const SourceRoute& other) const;
};

/// Lists these routes. A route comes after those that make its gateway reachable.
Result<std::vector<SourceRoute>> source_routes();

/// Returns those of `routes` that the removal of `address` would delete, except the kernel's own route for it.
/// `all` is the list of the host's addresses.
[[nodiscard]] std::vector<SourceRoute> routes_depending_on(const InterfaceAddress& address,
                                                           const std::vector<SourceRoute>& routes,
                                                           const std::vector<InterfaceAddress>& all);

/// Replaces the routes that depend on `address` with routes that do not. Call it just before the address is removed.
/// The originals are saved in `directory`. Returns how many routes were replaced.
std::size_t detach_routes(const std::string& directory, const InterfaceAddress& address,
                          const std::vector<SourceRoute>& routes);

/// Adds replacements for the routes that the kernel has deleted together with `ip`, and saves the originals in
/// `directory`. It leaves out a route that has been replaced in the meantime.
void restore_routes(const std::string& directory, const Address& ip, const std::vector<SourceRoute>& deleted);

/// Gives `ip` back as the source to the routes that were replaced when it left. Call it after the address is added.
void reattach_routes(const std::string& directory, const Address& ip);

/// Returns a non-blocking netlink socket that reports changes of IPv4 routes, or -1. The caller owns it.
/// With `with_removals`, it also reports removed routes and removed addresses.
[[nodiscard]] int open_route_events(bool with_removals);

/// Reads all events from that socket, and returns the source addresses of the routes that were added.
/// Returns nothing if events were lost.
[[nodiscard]] std::optional<std::vector<Address>> read_route_events(int socket);

}  // namespace relevo::net

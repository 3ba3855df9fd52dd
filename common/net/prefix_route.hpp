// Keeps the lease of an IPv6 address from expiring the route to its subnet.
//
// Linux has one route for all IPv6 addresses of a prefix, and it can give that route the lifetime of whichever address
// was changed last. A leased address must therefore have `noprefixroute` wherever the host owns the route.
#pragma once

#include <string>

#include "common/net/addresses.hpp"

namespace relevo::net {

/// Returns whether the address is IPv6 and its interface has a route to its prefix that outlives a lease.
[[nodiscard]] bool host_owns_prefix_route(const InterfaceAddress& address);

/// Does what extend_address() does, and leaves the host's prefix route as it is. `current` is the address as listed.
Status change_lifetime(const InterfaceAddress& current, InterfaceAddress wanted, const std::string& interface_name);

}  // namespace relevo::net

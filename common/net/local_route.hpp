// Changes the routes by which this host accepts the packets for an address.
#pragma once

#include "common/base/address.hpp"

namespace relevo::net {

/// Adds or removes the route `local IP dev lo`. Returns whether the routing table has changed.
bool set_local_route(const Address& ip, bool is_wanted);

/// Deletes the local route that the kernel has added for an address on an interface. Returns whether there was one.
/// The host can then still send from the address, but accepts no packet for it.
bool delete_kernel_local_route(const Address& ip, int interface);

}  // namespace relevo::net

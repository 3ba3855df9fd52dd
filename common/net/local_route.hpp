// Makes this host accept its own connections to an address that no interface has.
#pragma once

#include "common/base/address.hpp"

namespace relevo::net {

/// Adds or removes the route `local IP dev lo`. Returns whether the routing table has changed.
bool set_local_route(const Address& ip, bool is_wanted);

}  // namespace relevo::net

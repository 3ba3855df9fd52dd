// Repeats the address resolution (ARP or neighbor discovery) for which the kernel is waiting.
#pragma once

#include <compare>
#include <cstddef>
#include <set>

#include "common/base/address.hpp"
#include "common/base/result.hpp"

namespace relevo::net {

/// A host to which this host sends packets.
struct Destination {
  Address local;  ///< the source address; family `none` lets the kernel choose
  Address remote;
  auto operator<=>(const Destination&) const = default;
};

/// Solicits the next hops of `destinations` whose neighbor entries are INCOMPLETE or FAILED. The kernel takes the reply
/// as the answer to its own request, which it repeats only once a second.
///
/// Sends at most one packet per interface. `turn` selects the next hop if there are several, so the caller counts it
/// up. A destination without a route is skipped. The call may block, and fails with `permission` without CAP_NET_RAW.
Status solicit_unresolved(const std::set<Destination>& destinations, std::size_t turn);

}  // namespace relevo::net

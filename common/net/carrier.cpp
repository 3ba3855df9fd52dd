// Matches local addresses with the state of their interfaces.
#include "common/net/carrier.hpp"

#include <algorithm>

#include "common/net/addresses.hpp"
#include "common/net/links.hpp"

namespace relevo::net {

Result<bool> has_carrier(const std::vector<Address>& local) {
  const auto interfaces = links();
  if (!interfaces) return pass(interfaces.error());
  const auto assigned = addresses();
  if (!assigned) return pass(assigned.error());
  // A network manager may remove the address with the carrier, so a missing address counts as no carrier.
  return std::ranges::any_of(*assigned, [&](const InterfaceAddress& one) {
    const auto is_it = [&](const Address& ip) { return ip.family == one.ip.family && ip.bytes == one.ip.bytes; };
    const auto interface = std::ranges::find(*interfaces, one.interface, &Link::index);
    return std::ranges::any_of(local, is_it) && interface != interfaces->end() && interface->up && interface->lower_up;
  });
}

}  // namespace relevo::net

// Where the address is now, if anywhere, and in what condition. Looks, changes nothing.
#pragma once

#include <optional>
#include <vector>

#include "agents/address/settings.hpp"
#include "common/net/host.hpp"

namespace relevo::agents::ipaddr2 {

enum class Condition {
  absent,
  good,
  link_down,   ///< there, but its interface has no carrier or is down
  unlabelled,  ///< there without the label asked for
  duplicate,   ///< IPv6: another host has it
  unrouted,    ///< there, but an unfinished stop has deleted its local route
};

struct Presence {
  Condition condition = Condition::absent;
  net::InterfaceAddress address;
  const net::Link* link = nullptr;  ///< owned by the Host; null if the address is absent
};

/// Enters the network namespace asked for. Errors: it cannot be entered.
Status enter_namespace(const Settings& settings);
/// Returns the interface and the prefix that a start gives the address.
Result<net::Place> find_place(net::Host& host, const Settings& settings);
/// The address with exactly the prefix that start would give it, on any interface.
Result<Presence> find_presence(net::Host& host, const Settings& settings);
/// Every copy of the address that stop has to remove.
Result<std::vector<net::InterfaceAddress>> copies(net::Host& host, const Settings& settings);

}  // namespace relevo::agents::ipaddr2

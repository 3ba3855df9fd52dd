// Lists the routes of the main table, with their gateways and origins.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "common/base/address.hpp"
#include "common/base/result.hpp"

namespace relevo::net {

/// A unicast route of the main table.
struct TableRoute {
  Address destination;
  std::uint8_t prefix = 0;
  int interface = 0;                 ///< 0 for a route with several next hops
  std::optional<Address> gateway{};  ///< the first one, if there are several
  std::optional<Address> source{};
  bool is_direct = false;   ///< the route needs no gateway
  bool is_dynamic = false;  ///< a routing daemon, a router advertisement or an unknown program has added it
};

/// Lists the IPv4 and IPv6 routes. Of the dynamic ones, it returns the default routes and the first 1,024 others.
Result<std::vector<TableRoute>> main_route_table();

}  // namespace relevo::net

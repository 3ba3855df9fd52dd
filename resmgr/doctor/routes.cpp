// Routes are compared by their effect, because the gateways and the names of interfaces can differ between nodes.
#include "resmgr/doctor/routes.hpp"

#include <algorithm>

#include "common/base/subnet.hpp"
#include "common/base/text.hpp"

namespace relevo::doctor {
namespace {

Address route_address(const std::string& text) { return parse_ip(text).value_or(Address()); }

bool is_ipv6_route(const RouteFacts& route) { return route.destination.find(':') != std::string::npos; }

/// Every interface has such a route, so it shows nothing.
bool is_link_local_route(const RouteFacts& route) {
  return route.destination.starts_with("fe80:") || route.destination.starts_with("169.254.");
}

/// Returns the most specific route that covers the whole network, or null.
const RouteFacts* covering_route(const HostInventory& host, const std::string& network, std::uint8_t prefix) {
  const auto address = route_address(network);
  const RouteFacts* best = nullptr;
  for (const auto& route : host.routes)
    if (route.prefix <= prefix && (best == nullptr || route.prefix > best->prefix) &&
        is_in_subnet(address, route_address(route.destination), route.prefix))
      best = &route;
  return best;
}

bool is_managed_route(const RouteFacts& route, const ManagedNetwork& managed) {
  return std::ranges::any_of(managed.destinations, [&](const std::string& destination) {
    if (destination == "default") return route.prefix == 0;
    const auto parts = split(destination, '/');
    return !parts.empty() && parse_ip(parts[0]) == parse_ip(route.destination) &&
           (parts.size() == 1 || parse_uint(parts[1]) == route.prefix);
  });
}

/// A route without a gateway counts only if the standby has the interface, but reaches nothing through it.
bool lacks_direct_route(const HostInventory& standby, const RouteFacts& route) {
  return standby.interfaces.contains(route.interface) && std::ranges::none_of(standby.routes, [&](const auto& own) {
           return own.interface == route.interface && is_ipv6_route(own) == is_ipv6_route(route) &&
                  !is_link_local_route(own);
         });
}

/// A route with a gateway counts only if the standby could use that gateway. Otherwise the route leads into a tunnel of
/// the service, or belongs to another site.
bool lacks_gateway_route(const HostInventory& standby, const RouteFacts& route) {
  if (route.gateway.empty() || standby.addresses.contains(route.gateway)) return false;
  if (route.gateway.starts_with("fe80:")) return standby.interfaces.contains(route.interface);
  const auto* to_gateway = covering_route(standby, route.gateway, UINT8_MAX);
  return to_gateway != nullptr && to_gateway->is_direct && to_gateway->prefix > 0;
}

bool lacks_route(const HostInventory& standby, const RouteFacts& route, const ManagedNetwork& managed) {
  if (is_link_local_route(route) || is_managed_route(route, managed)) return false;
  const auto* own = covering_route(standby, route.destination, route.prefix);
  if (route.prefix == 0) return own == nullptr;
  if (route.is_dynamic || managed.addresses.contains(route.source) || managed.addresses.contains(route.gateway) ||
      managed.addresses.contains(route.destination))
    return false;
  if (own != nullptr && (own->prefix == route.prefix || (own->is_direct && own->prefix > 0))) return false;
  if (route.is_direct) return lacks_direct_route(standby, route);
  return (own == nullptr || own->gateway != route.gateway) && lacks_gateway_route(standby, route);
}

}  // namespace

std::string destination_text(const RouteFacts& route) { return fmt::format("{}/{}", route.destination, route.prefix); }

std::set<std::string> missing_routes(const HostInventory& standby, const HostInventory& active,
                                     const ManagedNetwork& managed) {
  std::set<std::string> missing;
  for (const auto& route : active.routes)
    if (lacks_route(standby, route, managed)) missing.insert(destination_text(route));
  return missing;
}

}  // namespace relevo::doctor

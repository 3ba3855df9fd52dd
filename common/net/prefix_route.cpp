// Looks up the route to an IPv6 prefix through rtnetlink, and sets `noprefixroute` when a lease begins.
#include "common/net/prefix_route.hpp"

#include <unistd.h>

#include <cstring>

#include "common/net/netlink.hpp"

namespace relevo::net {
namespace {

/// Returns the seconds until the route expires. Returns nothing for a permanent route.
std::optional<long> seconds_until_expiry(const Attributes& route) {
  const auto* attribute = route[RTA_CACHEINFO];
  if (attribute == nullptr || payload_of(attribute).size() < sizeof(rta_cacheinfo)) return std::nullopt;
  rta_cacheinfo times{};
  std::memcpy(&times, payload_of(attribute).data(), sizeof times);
  return times.rta_expires == 0 ? std::nullopt : std::optional(times.rta_expires / ::sysconf(_SC_CLK_TCK));
}

}  // namespace

bool host_owns_prefix_route(const InterfaceAddress& address) {
  if (address.ip.family != Address::Family::v6) return false;
  auto netlink = Netlink::open();
  if (!netlink) return false;
  // A route that expires this soon belongs to another leased address, which may move away. Router advertisements and
  // DHCPv6 give longer lifetimes.
  constexpr long max_lease_seconds = 60;
  Request request(RTM_GETROUTE, NLM_F_DUMP);
  request.extra<rtmsg>()->rtm_family = AF_INET6;
  bool is_found = false;
  (void)netlink->query(request, [&](const nlmsghdr* message) {
    const auto* route = family_header<rtmsg>(message);
    if (route->rtm_type != RTN_UNICAST || route->rtm_dst_len != address.prefix) return;
    // A copy in a policy routing table does not replace the route. The table of a VRF has one from the kernel.
    if (route->rtm_table != RT_TABLE_MAIN && route->rtm_protocol != RTPROT_KERNEL) return;
    const Attributes attributes(message, sizeof(rtmsg));
    const auto network = attributes.ip(RTA_DST);
    if (!network || !in_network(address.ip, *network, address.prefix) || attributes[RTA_GATEWAY] != nullptr ||
        attributes.u32(RTA_OIF) != static_cast<std::uint32_t>(address.interface))
      return;
    const auto seconds = seconds_until_expiry(attributes);
    is_found = is_found || !seconds || *seconds > max_lease_seconds;
  });
  return is_found;
}

Status change_lifetime(const InterfaceAddress& current, InterfaceAddress wanted, const std::string& interface_name) {
  const bool begins_lease = current.valid_lft == forever && wanted.valid_lft != forever;
  if (!begins_lease || current.ip.family != Address::Family::v6 || wanted.no_prefix_route)
    return extend_address(wanted, interface_name);
  // With this flag the kernel hands the route to the other addresses of the prefix, or deletes it if there are none.
  wanted.no_prefix_route = true;
  if (auto done = extend_address(wanted, interface_name); !done || host_owns_prefix_route(wanted)) return done;
  wanted.no_prefix_route = false;
  return extend_address(wanted, interface_name);
}

}  // namespace relevo::net

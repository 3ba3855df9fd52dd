// Source: rtnetlink(7).
#include "common/net/route_table.hpp"

#include <sys/socket.h>

#include <algorithm>

#include "common/message/codes/net.hpp"
#include "common/net/netlink.hpp"

namespace relevo::net {
namespace {

/// Returns the gateway of the first next hop in RTA_MULTIPATH.
std::optional<Address> first_hop_gateway(std::span<const char> hops, Address::Family family) {
  if (hops.size() < sizeof(rtnexthop)) return std::nullopt;
  const std::size_t size = reinterpret_cast<const rtnexthop*>(hops.data())->rtnh_len;
  if (size < sizeof(rtnexthop) || size > hops.size()) return std::nullopt;
  std::optional<Address> gateway;
  for_each_attribute(hops.first(size).subspan(sizeof(rtnexthop)), [&](std::size_t type, const nlattr* attribute) {
    Address address{family};
    const auto bytes = payload_of(attribute);
    if (type != RTA_GATEWAY || bytes.size() != ip_size(address)) return;
    std::ranges::transform(bytes, address.bytes.begin(), [](char byte) { return static_cast<std::uint8_t>(byte); });
    gateway = address;
  });
  return gateway;
}

std::optional<TableRoute> read_table_route(const nlmsghdr* message) {
  if (message->nlmsg_type != RTM_NEWROUTE || payload_of(message).size() < sizeof(rtmsg)) return std::nullopt;
  const auto& info = *family_header<rtmsg>(message);
  if (info.rtm_table != RT_TABLE_MAIN || info.rtm_type != RTN_UNICAST ||
      (info.rtm_family != AF_INET && info.rtm_family != AF_INET6))
    return std::nullopt;
  const Attributes attributes(message, sizeof(rtmsg));
  const Address any{info.rtm_family == AF_INET ? Address::Family::v4 : Address::Family::v6};
  TableRoute route{attributes.ip(RTA_DST).value_or(any), info.rtm_dst_len,
                   static_cast<int>(attributes.u32(RTA_OIF).value_or(0)), attributes.ip(RTA_GATEWAY),
                   attributes.ip(RTA_PREFSRC)};
  if (const auto* hops = attributes[RTA_MULTIPATH]) route.gateway = first_hop_gateway(payload_of(hops), any.family);
  route.is_direct = route.interface != 0 && !route.gateway && attributes[RTA_VIA] == nullptr;
  route.is_dynamic = info.rtm_protocol != RTPROT_KERNEL && info.rtm_protocol != RTPROT_BOOT &&
                     info.rtm_protocol != RTPROT_STATIC && info.rtm_protocol != RTPROT_DHCP;
  return route;
}

}  // namespace

Result<std::vector<TableRoute>> main_route_table() {
  // A router can have a million routes from BGP.
  constexpr std::size_t max_dynamic = 1024;
  auto netlink = Netlink::open();
  if (!netlink) return pass(netlink.error());
  Request request(RTM_GETROUTE, NLM_F_DUMP);
  request.extra<rtmsg>()->rtm_family = AF_UNSPEC;
  std::vector<TableRoute> routes;
  std::size_t dynamic = 0;
  const auto done = netlink->query(request, [&](const nlmsghdr* message) {
    const auto route = read_table_route(message);
    if (route && (!route->is_dynamic || route->prefix == 0 || ++dynamic <= max_dynamic)) routes.push_back(*route);
  });
  if (!done) return in_context(done.error(), msg::net::list_routes_failed());
  return routes;
}

}  // namespace relevo::net

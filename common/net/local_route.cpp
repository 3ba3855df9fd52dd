// Changes one route in the table `local`. Source: rtnetlink(7).
#include "common/net/local_route.hpp"

#include "common/net/netlink.hpp"

namespace relevo::net {
namespace {

bool change_local_route(const Address& ip, std::uint32_t interface, std::uint8_t protocol, bool is_wanted) {
  Request request(is_wanted ? RTM_NEWROUTE : RTM_DELROUTE, is_wanted ? NLM_F_CREATE | NLM_F_EXCL : 0);
  auto* route = request.extra<rtmsg>();
  route->rtm_family = family_of(ip);
  route->rtm_dst_len = static_cast<std::uint8_t>(8 * ip_size(ip));
  route->rtm_table = RT_TABLE_LOCAL;
  route->rtm_protocol = protocol;
  route->rtm_scope = RT_SCOPE_HOST;
  route->rtm_type = RTN_LOCAL;
  request.put_ip(RTA_DST, ip);
  request.put_u32(RTA_OIF, interface);
  auto netlink = Netlink::open();
  return netlink && netlink->change(request);
}

}  // namespace

bool set_local_route(const Address& ip, bool is_wanted) {
  constexpr std::uint32_t loopback_index = 1;
  return change_local_route(ip, loopback_index, RTPROT_STATIC, is_wanted);
}

bool delete_kernel_local_route(const Address& ip, int interface) {
  return change_local_route(ip, static_cast<std::uint32_t>(interface), RTPROT_KERNEL, false);
}

}  // namespace relevo::net

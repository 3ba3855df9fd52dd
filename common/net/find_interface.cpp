// See find_interface.hpp.
#include "common/net/find_interface.hpp"

#include <algorithm>
#include <vector>

#include "common/message/codes/net.hpp"
#include "common/net/host.hpp"
#include "common/net/netlink.hpp"

namespace relevo::net {
namespace {

Result<Routes> main_routes() {
  constexpr std::size_t max_indirect = 1024;
  auto netlink = Netlink::open();
  if (!netlink) return pass(netlink.error());
  Request request(RTM_GETROUTE, NLM_F_DUMP);
  request.extra<rtmsg>()->rtm_family = AF_UNSPEC;
  Routes list;
  auto done = netlink->query(request, [&](const nlmsghdr* message) {
    if (message->nlmsg_type != RTM_NEWROUTE) return;
    const auto* info = family_header<rtmsg>(message);
    if (info->rtm_table != RT_TABLE_MAIN || info->rtm_type != RTN_UNICAST) return;
    const Attributes attributes(message, sizeof(rtmsg));
    const auto through = attributes.u32(RTA_OIF);
    if (!through || (info->rtm_family != AF_INET && info->rtm_family != AF_INET6)) return;
    const Address any{info->rtm_family == AF_INET ? Address::Family::v4 : Address::Family::v6};
    const Subnet route{attributes.ip(RTA_DST).value_or(any), info->rtm_dst_len, static_cast<int>(*through),
                       attributes.u32(RTA_PRIORITY)};
    if (route.prefix > 0 && attributes[RTA_GATEWAY] == nullptr)
      list.connected.push_back(route);
    else if (route.prefix == 0 || list.indirect.size() < max_indirect)
      list.indirect.push_back(route);
  });
  if (!done) return in_context(done.error(), msg::net::list_routes_failed());
  return list;
}

const Subnet* best(const std::vector<Subnet>& list, const Address& ip, int interface) {
  const Subnet* found = nullptr;
  for (const auto& subnet : list) {
    if (interface != 0 && subnet.interface != interface) continue;
    // A link-local network is on every interface: it says nothing unless the interface is given.
    if (interface == 0 && is_link_local(ip)) continue;
    if (!in_network(ip, subnet.network, subnet.prefix)) continue;
    const bool longer = found == nullptr || subnet.prefix > found->prefix;
    const bool cheaper =
        found != nullptr && subnet.prefix == found->prefix && subnet.metric.value_or(0) < found->metric.value_or(0);
    if (longer || cheaper) found = &subnet;
  }
  return found;
}

std::vector<Subnet> own_subnets(const Host::Addresses& all) {
  std::vector<Subnet> subnets;
  for (const auto& [ip, address] : all)
    if (address.prefix != 8 * ip_size(ip) && !address.is_secondary)
      subnets.push_back({ip, address.prefix, address.interface, {}});
  std::ranges::stable_sort(subnets, {}, &Subnet::interface);
  return subnets;
}

}  // namespace

const Result<Routes>& Host::routes() { return routes_ ? *routes_ : routes_.emplace(main_routes()); }

Result<Place> Host::find_interface(const Address& ip, const std::string& name, std::optional<std::uint8_t> prefix) {
  if (!links()) return pass(links().error());
  const auto* link = name.empty() ? nullptr : find_link(name);
  if (link == nullptr && !name.empty()) return fail(ErrorKind::not_found, msg::net::interface_missing(name));
  if (!routes()) return pass(routes().error());
  const int only = link != nullptr ? link->index : 0;
  const auto* match = best(routes()->connected, ip, only);
  if (match == nullptr) {
    if (!addresses()) return pass(addresses().error());
    if (!own_subnets_) own_subnets_ = own_subnets(*addresses());
    match = best(*own_subnets_, ip, only);
  }
  if (match == nullptr) {
    if (link != nullptr && prefix) return Place{*link, *prefix, {}};
    return fail(ErrorKind::not_found, link != nullptr ? msg::net::no_network_on_interface(link->name, ip_text(ip))
                                                      : msg::net::no_network(ip_text(ip)));
  }
  link = find_link(match->interface);
  if (link == nullptr) return fail(ErrorKind::not_found, msg::net::interface_index_missing(match->interface));
  return Place{*link, prefix.value_or(match->prefix), match->metric};
}

Result<Place> Host::find_routed_interface(const Address& ip, const std::string& name,
                                          std::optional<std::uint8_t> prefix) {
  const auto length = prefix.value_or(static_cast<std::uint8_t>(8 * ip_size(ip)));
  auto place = find_interface(ip, name, length);
  if (place || !name.empty() || is_link_local(ip) || !links() || !routes() || !addresses()) return place;
  const auto* route = best(routes()->indirect, ip, 0);
  if (route == nullptr) route = best(routes()->indirect, Address{Address::Family::v4}, 0);
  if (const auto* link = route != nullptr ? find_link(route->interface) : nullptr) return Place{*link, length, {}};
  for (const auto& link : *links()) {
    const auto is_on_link = [&](const auto& one) { return one.second.interface == link.index && !is_link_local(one.first); };
    if (!link.loopback && std::ranges::any_of(*addresses(), is_on_link)) return Place{link, length, {}};
  }
  return place;
}

Result<Place> find_interface(const Address& ip, const std::string& interface_name, std::optional<std::uint8_t> prefix) {
  return Host().find_interface(ip, interface_name, prefix);
}

}  // namespace relevo::net

// Lists, replaces, saves and restores IPv4 routes that have a preferred source address. Source: rtnetlink(7).
#include "common/net/source_routes.hpp"

#include <arpa/inet.h>
#include <fcntl.h>
#include <linux/filter.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstddef>

#include "common/message/codes/net.hpp"
#include "common/net/netlink.hpp"

namespace relevo::net {
namespace {

const nlmsghdr* header_of(const std::vector<char>& bytes) { return reinterpret_cast<const nlmsghdr*>(bytes.data()); }
const rtmsg& route_of(const nlmsghdr* message) { return *family_header<rtmsg>(message); }

/// Appends the message to `routes` if it describes a SourceRoute.
void collect_source_route(const nlmsghdr* message, std::vector<SourceRoute>& routes) {
  if (message->nlmsg_type != RTM_NEWROUTE || payload_of(message).size() < sizeof(rtmsg)) return;
  const auto& route = route_of(message);
  // A VRF has the kernel's local and broadcast routes in its own table.
  const bool is_for_delivery = route.rtm_type == RTN_LOCAL || route.rtm_type == RTN_BROADCAST;
  if (route.rtm_family != AF_INET || (is_for_delivery && route.rtm_protocol == RTPROT_KERNEL)) return;
  const auto source = Attributes(message, sizeof(rtmsg)).ip(RTA_PREFSRC);
  const auto* bytes = reinterpret_cast<const char*>(message);
  if (source) routes.push_back({*source, {bytes, bytes + message->nlmsg_len}});
}

void collect_source_routes(const std::vector<char>& bytes, std::size_t size, std::vector<SourceRoute>& routes) {
  for_each_message({bytes.data(), size}, [&](const nlmsghdr* message) { collect_source_route(message, routes); });
}

/// Returns whether the route leads directly to the subnet of `address`, through its interface.
bool is_subnet_route(const SourceRoute& route, const InterfaceAddress& address) {
  const auto* message = header_of(route.message);
  const Attributes attributes(message, sizeof(rtmsg));
  return route_of(message).rtm_dst_len == address.prefix && attributes[RTA_GATEWAY] == nullptr &&
         attributes.ip(RTA_DST) == network_of(address.ip, address.prefix) &&
         attributes.u32(RTA_OIF) == static_cast<std::uint32_t>(address.interface);
}

/// A subnet route gets the host's own address back, because the kernel manages that route by its source. Other routes
/// get no source, so the kernel chooses one.
std::optional<Address> replacement_source(const SourceRoute& route, const std::vector<InterfaceAddress>& all) {
  const auto primary = std::ranges::find_if(all, [&](const InterfaceAddress& address) {
    return address.ip.family == Address::Family::v4 && address.ip != route.source && is_subnet_route(route, address);
  });
  // Another leased address may be about to leave as well.
  return primary == all.end() || primary->valid_lft < 60 ? std::nullopt : std::optional(primary->ip);
}

/// The kernel lists flags such as "link down" that it refuses in a request.
void clear_next_hop_state(std::span<char> multipath) {
  for (std::size_t at = 0; at + sizeof(rtnexthop) <= multipath.size();) {
    auto* hop = reinterpret_cast<rtnexthop*>(multipath.data() + at);
    hop->rtnh_flags &= RTNH_F_ONLINK;
    at += std::max<std::size_t>(NLMSG_ALIGN(hop->rtnh_len), sizeof(rtnexthop));
  }
}

/// Adds or deletes the route with `source` in place of its own source. Returns whether the kernel did so.
bool change_route(Netlink& netlink, std::uint16_t type, std::uint16_t flags, const SourceRoute& route,
                  const std::optional<Address>& source) {
  if (route.message.size() > Request::capacity) return false;
  const auto* message = header_of(route.message);
  const Attributes attributes(message, sizeof(rtmsg));
  Request request(type, flags);
  auto* info = request.extra<rtmsg>();
  *info = route_of(message);
  info->rtm_flags &= RTNH_F_ONLINK;
  const auto copy = [&](std::initializer_list<std::uint16_t> kinds) {
    for (const auto kind : kinds) {
      const auto* attribute = attributes[kind];
      if (attribute == nullptr) continue;
      const auto added = request.put(kind, payload_of(attribute).data(), payload_of(attribute).size());
      if (kind == RTA_MULTIPATH) clear_next_hop_state(added);
    }
  };
  copy({RTA_TABLE, RTA_DST, RTA_PRIORITY, RTA_METRICS, RTA_NH_ID});
  // The kernel also lists the content of a next hop object, but refuses a request that has both.
  if (attributes[RTA_NH_ID] == nullptr)
    copy({RTA_OIF, RTA_GATEWAY, RTA_VIA, RTA_FLOW, RTA_MULTIPATH, RTA_ENCAP_TYPE, RTA_ENCAP});
  if (source) request.put_ip(RTA_PREFSRC, *source);
  return netlink.change(request).has_value();
}

std::string saved_routes_path(const std::string& directory, const Address& ip) {
  return directory + "/routes-" + ip_text(ip);
}

void save_routes(const std::string& directory, const Address& ip, const std::vector<SourceRoute>& routes) {
  if (routes.empty()) return;
  // Without the file the routes still survive, but their source address is not restored.
  const int file =
      ::open(saved_routes_path(directory, ip).c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC | O_NOFOLLOW, 0600);
  if (file < 0) return;
  for (const auto& route : routes)
    if (::write(file, route.message.data(), route.message.size()) < 0) break;
  ::close(file);
}

std::vector<SourceRoute> take_saved_routes(const std::string& directory, const Address& ip) {
  const auto path = saved_routes_path(directory, ip);
  std::vector<SourceRoute> routes;
  const int file = ::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
  if (file < 0) return routes;
  struct stat info{};
  std::vector<char> bytes(::fstat(file, &info) == 0 ? static_cast<std::size_t>(info.st_size) : 0);
  if (const auto size = ::read(file, bytes.data(), bytes.size()); size > 0)
    collect_source_routes(bytes, static_cast<std::size_t>(size), routes);
  ::close(file);
  ::unlink(path.c_str());
  return routes;
}

}  // namespace

bool SourceRoute::operator==(const SourceRoute& other) const {
  return std::ranges::equal(payload_of(header_of(message)), payload_of(header_of(other.message)));
}

Result<std::vector<SourceRoute>> source_routes() {
  auto netlink = Netlink::open();
  if (!netlink) return pass(netlink.error());
  Request request(RTM_GETROUTE, NLM_F_DUMP);
  request.extra<rtmsg>()->rtm_family = AF_INET;
  std::vector<SourceRoute> routes;
  const auto done = netlink->query(request, [&](const nlmsghdr* message) { collect_source_route(message, routes); });
  if (!done) return in_context(done.error(), msg::net::list_routes_failed());
  // A narrower scope has a higher number.
  std::ranges::stable_sort(routes, std::greater(),
                           [](const SourceRoute& route) { return route_of(header_of(route.message)).rtm_scope; });
  return routes;
}

std::vector<SourceRoute> routes_depending_on(const InterfaceAddress& address, const std::vector<SourceRoute>& routes,
                                             const std::vector<InterfaceAddress>& all) {
  std::vector<SourceRoute> dependent;
  // The kernel keeps the routes while another interface has the same address.
  if (std::ranges::count(all, address.ip, &InterfaceAddress::ip) > 1) return dependent;
  for (const auto& route : routes) {
    if (route.source != address.ip) continue;
    // The kernel lists the primary address of a subnet first, and creates the subnet route for that address only.
    const auto primary = std::ranges::find_if(all, [&](const InterfaceAddress& other) {
      return other.ip.family == Address::Family::v4 && is_subnet_route(route, other);
    });
    const bool is_own = primary != all.end() && primary->ip == address.ip &&
                        route_of(header_of(route.message)).rtm_protocol == RTPROT_KERNEL;
    if (!is_own) dependent.push_back(route);
  }
  return dependent;
}

std::size_t detach_routes(const std::string& directory, const InterfaceAddress& address,
                          const std::vector<SourceRoute>& routes) {
  if (std::ranges::find(routes, address.ip, &SourceRoute::source) == routes.end()) return 0;
  auto netlink = Netlink::open();
  const auto all = addresses();
  if (!netlink || !all) return 0;
  std::vector<SourceRoute> replaced;
  for (const auto& route : routes_depending_on(address, routes, *all)) {
    // NLM_F_REPLACE could hit another route with the same destination and metric. Adding first leaves no gap.
    if (!change_route(*netlink, RTM_NEWROUTE, NLM_F_CREATE, route, replacement_source(route, *all))) continue;
    change_route(*netlink, RTM_DELROUTE, 0, route, route.source);
    replaced.push_back(route);
  }
  save_routes(directory, address.ip, replaced);
  return replaced.size();
}

void restore_routes(const std::string& directory, const Address& ip, const std::vector<SourceRoute>& deleted) {
  auto netlink = Netlink::open();
  const auto all = addresses();
  if (!netlink || !all) return;
  std::vector<SourceRoute> restored;
  for (const auto& route : deleted) {
    // Outside the main table, the kernel keeps the route with a source that no longer works.
    const bool was_kept = change_route(*netlink, RTM_DELROUTE, 0, route, route.source);
    const std::uint16_t flags = was_kept ? NLM_F_CREATE : NLM_F_CREATE | NLM_F_EXCL;
    if (change_route(*netlink, RTM_NEWROUTE, flags, route, replacement_source(route, *all))) restored.push_back(route);
  }
  save_routes(directory, ip, restored);
}

void reattach_routes(const std::string& directory, const Address& ip) {
  const auto saved = take_saved_routes(directory, ip);
  if (saved.empty()) return;
  auto netlink = Netlink::open();
  const auto all = addresses();
  if (!netlink || !all) return;
  for (const auto& route : saved) {
    // The deletion fails if somebody has removed or changed the replacement. Their decision then stands.
    const auto source = replacement_source(route, *all);
    if (change_route(*netlink, RTM_DELROUTE, 0, route, source) &&
        !change_route(*netlink, RTM_NEWROUTE, NLM_F_CREATE, route, route.source))
      change_route(*netlink, RTM_NEWROUTE, NLM_F_CREATE, route, source);
  }
}

int open_route_events(bool with_removals) {
  // Each renewal of a lease causes an RTM_NEWADDR, which must not wake the reader.
  const auto unwanted = htons(with_removals ? RTM_NEWADDR : RTM_DELROUTE);
  // Nor must the local route of each new address.
  std::array<sock_filter, 7> filter{{BPF_STMT(BPF_LD | BPF_H | BPF_ABS, offsetof(nlmsghdr, nlmsg_type)),
                                     BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, unwanted, 4, 0),
                                     BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, htons(RTM_NEWROUTE), 0, 2),
                                     BPF_STMT(BPF_LD | BPF_B | BPF_ABS, sizeof(nlmsghdr) + offsetof(rtmsg, rtm_table)),
                                     BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, RT_TABLE_LOCAL, 1, 0),
                                     BPF_STMT(BPF_RET | BPF_K, UINT32_MAX), BPF_STMT(BPF_RET | BPF_K, 0)}};
  return open_events(with_removals ? RTMGRP_IPV4_ROUTE | RTMGRP_IPV4_IFADDR : RTMGRP_IPV4_ROUTE, filter);
}

std::optional<std::vector<Address>> read_route_events(int socket) {
  // A routing daemon can produce events without pause, and the caller has other work.
  constexpr int max_events = 256;
  std::vector<char> buffer(Request::capacity);
  std::vector<SourceRoute> added;
  bool is_complete = true;
  for (int count = 0; count < max_events; ++count) {
    const auto size = ::recv(socket, buffer.data(), buffer.size(), MSG_DONTWAIT);
    if (size > 0)
      collect_source_routes(buffer, static_cast<std::size_t>(size), added);
    else if (errno == ENOBUFS)
      is_complete = false;
    else
      break;
  }
  std::vector<Address> sources(added.size());
  std::ranges::transform(added, sources.begin(), &SourceRoute::source);
  return is_complete ? std::optional(sources) : std::nullopt;
}

}  // namespace relevo::net

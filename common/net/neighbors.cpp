// Looks up next hops and their neighbor entries; see neighbors.hpp. Source: rtnetlink(7).
#include "common/net/neighbors.hpp"

#include <linux/neighbour.h>
#include <sys/socket.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <utility>

#include "common/net/announce.hpp"
#include "common/net/netlink.hpp"

namespace relevo::net {
namespace {

/// An interface index, and an address on that interface's network.
using Neighbor = std::pair<int, Address>;

struct NextHop {
  Neighbor neighbor;
  Address source;
};

Address bare_ip(const Address& address) { return {address.family, address.bytes}; }

std::optional<NextHop> next_hop_of(Netlink& netlink, const Destination& destination) {
  const bool has_source = destination.local.family != Address::Family::none;
  Request request(RTM_GETROUTE, 0);
  auto* route = request.extra<rtmsg>();
  route->rtm_family = family_of(destination.remote);
  route->rtm_dst_len = static_cast<std::uint8_t>(ip_size(destination.remote) * 8);
  route->rtm_src_len = has_source ? route->rtm_dst_len : 0;
  request.put_ip(RTA_DST, destination.remote);
  if (has_source) request.put_ip(RTA_SRC, destination.local);
  if (const auto scope = std::max(destination.local.scope, destination.remote.scope)) request.put_u32(RTA_OIF, scope);
  std::optional<NextHop> hop;
  const auto done = netlink.query(request, [&](const nlmsghdr* message) {
    const Attributes attributes(message, sizeof(rtmsg));
    const auto interface = attributes.u32(RTA_OIF);
    const auto source = has_source ? std::optional(destination.local) : attributes.ip(RTA_PREFSRC);
    if (interface && source)
      hop = {{static_cast<int>(*interface), attributes.ip(RTA_GATEWAY).value_or(bare_ip(destination.remote))}, *source};
  });
  return done ? hop : std::nullopt;
}

Result<std::set<Neighbor>> unresolved_neighbors(Netlink& netlink) {
  Request request(RTM_GETNEIGH, NLM_F_DUMP);
  request.extra<ndmsg>()->ndm_family = AF_UNSPEC;
  std::set<Neighbor> neighbors;
  const auto done = netlink.query(request, [&](const nlmsghdr* message) {
    const auto* entry = family_header<ndmsg>(message);
    if ((entry->ndm_state & (NUD_INCOMPLETE | NUD_FAILED)) == 0) return;
    if (const auto ip = Attributes(message, sizeof(ndmsg)).ip(NDA_DST)) neighbors.emplace(entry->ndm_ifindex, *ip);
  });
  if (!done) return pass(done.error());
  return neighbors;
}

}  // namespace

std::vector<std::size_t> RequestPace::take(std::size_t count, Instant now) {
  std::vector<std::size_t> indexes;
  paid_until_ = std::max(paid_until_, now);
  for (; indexes.size() < count && paid_until_ + interval <= now + max_burst * interval; paid_until_ += interval)
    indexes.push_back(turn_++ % count);
  return indexes;
}

Status solicit_unresolved(const std::set<Destination>& destinations, std::map<int, RequestPace>& paces, Instant now) {
  auto netlink = Netlink::open();
  if (!netlink) return pass(netlink.error());
  const auto unresolved = unresolved_neighbors(*netlink);
  if (!unresolved) return pass(unresolved.error());
  if (unresolved->empty()) return {};
  std::map<int, std::map<Address, Address>> sources;  // by interface and next hop
  for (const auto& destination : destinations)
    if (const auto hop = next_hop_of(*netlink, destination); hop && unresolved->contains(hop->neighbor))
      sources[hop->neighbor.first][hop->neighbor.second] = hop->source;
  if (sources.empty()) return {};
  const auto interfaces = links();
  if (!interfaces) return pass(interfaces.error());
  Status outcome;
  for (const auto& link : *interfaces) {
    const auto hops = sources.find(link.index);
    if (hops == sources.end() || !link.lower_up) continue;
    std::vector<Solicitation> requests;
    for (const auto index : paces[link.index].take(hops->second.size(), now)) {
      const auto& [target, source] = *std::next(hops->second.begin(), static_cast<std::ptrdiff_t>(index));
      requests.push_back({source, target});
    }
    if (auto sent = solicit(link, requests); !sent) outcome = std::move(sent);
  }
  return outcome;
}

}  // namespace relevo::net

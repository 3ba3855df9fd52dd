// Sends the first announcement at once, and the others in rounds.
#include "agents/address/batch_announcer.hpp"

#include <algorithm>

#include "common/net/announce.hpp"

namespace relevo::agents::ipaddr2 {

Status BatchAnnouncer::begin(const Settings& settings, const net::Link& link, long count) {
  cancel(settings);
  if (count <= 0 || link.loopback) return {};
  if (!arp_socket_.valid()) arp_socket_.reset(net::open_arp_socket());
  if (count > 1)
    bursts_[settings.resource] = {settings.ip, link.index, count - 1, settings.arp_interval,
                                  Time::clock::now() + settings.arp_interval};
  return net::announce(link, settings.ip, arp_socket_.get());
}

std::optional<BatchAnnouncer::Time> BatchAnnouncer::repeat(net::Host& host) {
  const auto now = Time::clock::now();
  std::optional<Time> next;
  for (auto& [resource, burst] : bursts_) {
    // The tolerance lets one round cover the addresses that were started together.
    if (burst.due <= now + burst.interval / 4) {
      const auto* link = host.find_link(burst.interface);
      // An address that has left this host may belong to another node.
      const bool is_here = link != nullptr && host.find_address(burst.ip, burst.interface) != nullptr;
      if (is_here) (void)net::announce(*link, burst.ip, arp_socket_.get());
      burst.remaining = is_here ? burst.remaining - 1 : 0;
      burst.due = now + burst.interval;
    }
    if (burst.remaining > 0) next = std::min(next.value_or(burst.due), burst.due);
  }
  std::erase_if(bursts_, [](const auto& entry) { return entry.second.remaining == 0; });
  return next;
}

}  // namespace relevo::agents::ipaddr2

// Connects the watch for signs of life to the links and to the arbiter.
#include <algorithm>

#include "membership/stack/impl.hpp"

namespace relevo::stack {
namespace {

/// Returns whether this host's own kernel answers for `remote`, which says nothing about the node behind it.
bool is_on_this_host(const Address& local, const Address& remote) {
  const bool is_loopback = remote.family == Address::Family::v4 && remote.bytes[0] == 127;
  return is_loopback || local.bytes == remote.bytes;
}

}  // namespace

/// Returns the addresses at which the host of `node` can be probed.
std::vector<links::AskHost> Stack::Impl::hosts_of(NodeId node) const {
  std::vector<links::AskHost> hosts;
  const auto here = configured_links.addresses.find(self), there = configured_links.addresses.find(node);
  if (here == configured_links.addresses.end() || there == configured_links.addresses.end()) return hosts;
  for (std::size_t link = 0; link < std::min(here->second.size(), there->second.size()); ++link) {
    const auto &local = here->second[link], &remote = there->second[link];
    if (remote.family != Address::Family::none && remote.family == local.family && !is_on_this_host(local, remote))
      hosts.push_back({LinkId(static_cast<std::uint8_t>(link)), remote});
  }
  return hosts;
}

/// Returns the node whose host has the IP address of `address` on `link`.
std::optional<NodeId> Stack::Impl::node_at(LinkId link, const Address& address) const {
  for (const auto& [node, addresses] : configured_links.addresses) {
    if (link.value >= addresses.size() || addresses[link.value].bytes != address.bytes) continue;
    if (std::ranges::any_of(hosts_of(node), [&](const auto& host) { return host.link == link; })) return node;
  }
  return std::nullopt;
}

bool Stack::is_watching() const { return impl_->life.next_deadline().has_value(); }

void Stack::Impl::on(const WatchNodes& input, Instant now) { life.watch(input.nodes, now); }

void Stack::Impl::on(const PortClosed& input, Instant now) {
  if (const auto node = node_at(input.link, input.peer)) life.on_port_closed(*node, now);
}

void Stack::Impl::drive_life_watch(Instant now) {
  if (phase != Phase::running || !life.next_deadline()) return;
  const auto probed = life.take_probes(now);
  out.signs = life.take_signs(now);
  for (const auto node : probed) {
    out.signs.push_back(
        {.node = node, .source = SignOfLife::Source::probe, .period = links::LifeWatch::probe_interval});
    for (const auto& host : hosts_of(node)) out.hosts.push_back(host);
    if (arbiter && node != self) take(arbiter->ask_last_heard(node, now));
  }
}

}  // namespace relevo::stack

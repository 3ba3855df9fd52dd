// What the stack provides to watchdog fencing: the membership, the device's vouches, and packets outside the ring.
#include "membership/stack/impl.hpp"
#include "membership/watchdog/types.hpp"

namespace relevo::stack {
namespace {

/// The first byte of a watchdog packet. No Totem packet and no packet of catch_up.cpp starts with it.
constexpr std::uint8_t watchdog_packet = 0xE2;

}  // namespace

bool Stack::Impl::on_watchdog_packet(NodeId from, BytesView body) {
  if (body.empty() || body.front() != watchdog_packet) return false;
  out.watchdog_packets.emplace_back(from, Bytes(body.begin() + 1, body.end()));
  return true;
}

void Stack::Impl::on(const PingArbiter&, Instant now) {
  if (arbiter) take(arbiter->ping_now(now));
  if (witness) witness->request_vouch(now);
}

std::vector<Send> Stack::seal_watchdog_packet(NodeId to, BytesView packet) {
  if (impl_->phase != Impl::Phase::running) return {};
  Writer body;
  body.u8(watchdog_packet);
  body.raw(packet);
  return impl_->links.send_to(to, body.view());
}

watchdog::Membership Stack::watchdog_membership() const {
  const auto& impl = *impl_;
  watchdog::Membership view{impl.configured_votes, impl.quorum.bases()};
  if (impl.phase != Impl::Phase::running || !impl.regular) return view;
  view.ring = impl.regular->ring;
  view.members = {impl.regular->members.begin(), impl.regular->members.end()};
  view.quorate = impl.quorum.view().quorate && impl.quorum.view().ring == view.ring && !impl.breaking_up;
  const auto* client = impl.device_client();
  if (client == nullptr || !client->keeps_vote()) return view;
  view.arbiter = {impl.client_id, client->last_vouch(), {}, client->vote_expires()};
  if (!client->has_vote(view.ring)) return view;
  for (const auto& [node, votes] : view.votes)
    if (!view.members.contains(node)) view.arbiter.silent_since[node] = client->silent_since(node);
  return view;
}

}  // namespace relevo::stack

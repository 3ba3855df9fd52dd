// Announces the vote of an arbiter or a witness to the members, and passes it to the quorum module.
#include "membership/quorum/configured.hpp"
#include "membership/quorum/tenure.hpp"
#include "membership/stack/impl.hpp"

namespace relevo::stack {

const quorum::Device* Stack::Impl::device_client() const {
  if (witness) return &*witness;
  return arbiter ? &*arbiter : nullptr;
}

bool Stack::Impl::is_ring_complete() const {
  return groups.is_synced() && !breaking_up && regular && quorum.view().ring == regular->ring;
}

/// Takes a new configuration. The client of another arbiter is created when the shell has read its token.
void Stack::Impl::configure_device(const config::ClusterConfig& config) {
  configured_nodes.clear();
  for (const auto& node : config.nodes) {
    configured_nodes.insert(node.id);
    if (node.id == self) own_name = node.name;
    if (node.id != self) other_node = {node.id, node.name};
  }
  configured_votes = quorum::options_from(config).votes;
  configured_version = config.totem.config_version;
  if (quorum::device_id(device) != quorum::device_id(config.quorum.device)) {
    // Quorum forgets the vote of a device that is replaced.
    if (witness || config.quorum.device.witness) vote_told = false;
    if (const auto closing = witness ? witness->closing() : std::nullopt)
      out.closed_witness.emplace(*device.witness, *closing);
  }
  device = config.quorum.device;
  if (!arbiter || (device.configured && !device.witness)) return;
  arbiter.reset();
  if (quorum.set_device_state(false, false, false)) tell_all(quorum.view());
  out.arbiter.emplace_back(arbiter::Disconnect{});
}

/// Passes the membership to the client, and announces each change of its vote. It runs after each step.
void Stack::Impl::drive_device(Instant now) {
  const auto* client = device_client();
  if (client == nullptr || phase != Phase::running) return;
  if (arbiter) drive_arbiter(now);
  const bool has_changed = witness && drive_witness(now);
  const auto& ring_now = quorum.view().ring;
  const bool keeps_vote = client->keeps_vote() && client_id == quorum::device_id(device);
  if (quorum.set_device_state(client->is_alive(), client->is_refused(ring_now), keeps_vote) || has_changed)
    tell_all(quorum.view());
  if (!is_ring_complete()) return;
  if (vote_told_ring != ring_now) {
    vote_told_ring = ring_now;
    vote_told = false;
  }
  const bool vote = client->has_vote(ring_now);
  if (vote != vote_told) {
    vote_told = vote;
    Writer payload;
    payload.u8(static_cast<std::uint8_t>(ControlKind::device));
    payload.u32(ring_now.rep.value);
    payload.u64(ring_now.seq);
    payload.boolean(vote);
    payload.u64(client_id);
    // Safe delivery ensures that every member has received a withdrawal before this node confirms it to the arbiter.
    groups.control(payload.take(), groups::Guarantee::safe);
  } else if (arbiter && !vote && !quorum.device_said_yes_to(self)) {
    take(arbiter->vote_withdrawn(now));
  }
}

std::uint64_t Stack::tenure(std::uint64_t meeting) const {
  const auto device_id = quorum::device_id(impl_->device);
  const auto* client = impl_->client_id == device_id ? impl_->device_client() : nullptr;
  return quorum::tenure(impl_->quorum.view(), meeting, device_id, client != nullptr ? client->tenure() : 0);
}

bool Stack::Impl::on_device_control(NodeId from, BytesView payload) {
  Reader in(payload);
  if (static_cast<ControlKind>(in.u8()) != ControlKind::device) return false;
  RingId ring_of_vote;
  ring_of_vote.rep = NodeId{in.u32()};
  ring_of_vote.seq = in.u64();
  const bool vote = in.boolean();
  const auto id = in.u64();
  const bool was = quorum.view().quorate;
  if (in.ok() && quorum.on_device(from, ring_of_vote, vote, id)) tell_quorum(was);
  return true;
}

}  // namespace relevo::stack

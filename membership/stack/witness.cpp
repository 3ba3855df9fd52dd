// Connects the witness client to the configuration, the ring and the shell.
#include <algorithm>
#include <iterator>

#include "common/config/witness_stores.hpp"
#include "common/message/codes/witness.hpp"
#include "membership/quorum/configured.hpp"
#include "membership/stack/impl.hpp"

namespace relevo::stack {

void Stack::Impl::on(const witness::Answer& input, Instant) {
  if (witness) witness->on_answer(input);
}

void Stack::Impl::on(const WitnessSaved& input, Instant now) {
  if (witness && input.device_id == client_id) witness->on_saved(input.error, now);
}

void Stack::Impl::on(const CheckWitness&, Instant now) {
  if (witness) return witness->check(now);
  out.refused = Error{msg::witness::not_configured(), ErrorKind::not_found};
}

void Stack::Impl::on(const UnblockWitness&, Instant now) {
  const auto begun = witness ? witness->unblock(now) : fail(ErrorKind::not_found, msg::witness::not_configured());
  if (!begun) out.refused = begun.error();
}

/// Creates, updates or removes the client, after the start and after each change of the configuration.
void Stack::Impl::configure_witness(Instant now) {
  const auto id = quorum::device_id(device);
  auto files = std::exchange(witness_files, {});
  const auto previous = witness ? client_id : files.saved.value_or(witness::Saved{}).device_id;
  // The previous witness could come back with an old cluster.conf, and the nodes may have run alone by then.
  if (previous != 0 && previous != id) {
    out.witness.hold.emplace();
    out.witness.save.emplace();
  }
  if (witness && id != client_id) {
    witness.reset();
    const bool has_changed = quorum.set_witness(std::nullopt, {});
    if (quorum.set_device_state(false, false, false) || has_changed) tell_all(quorum.view());
  }
  if (!device.witness) return;
  // The peer's links give up within their patience, and this node's have waited for a part of it.
  const witness::Settings settings{
      .self = self,
      .peer = other_node.first,
      .peer_name = other_node.second,
      .late_claim = device.witness->late_claim,
      .check_interval = device.witness->check_interval,
      .grace = configured_totem.failure_grace.after_detection,
      .detection_skew = std::max<Duration>(configured_totem.link_timeout, links.patience() - 400ms),
      .name = own_name,
      .repeats_requests = relevo::config::store_type(*device.witness).repeats_requests};
  if (witness) return witness->configure(settings, now);
  client_id = id;
  const auto seed = Rng(incarnation.value).fork(configured_version).next();
  witness.emplace(witness::ClientOptions{settings, id, seed, std::move(files.saved), std::move(files.hold)}, now);
}

const std::optional<config::WitnessConfig>& Stack::witness_store() const { return impl_->device.witness; }

witness::Situation Stack::Impl::witness_situation() const {
  const auto& view = quorum.view();
  const auto managers = groups.members().find(witness::manager_group);
  const auto is_local = [this](const auto& member) { return member.first.node == self; };
  return {.ring = regular->ring,
          .has_peer = regular->members.size() > 1,
          .is_synced = is_ring_complete(),
          .has_joint_quorum = view.quorate && view.members.size() > 1,
          .has_manager = managers != groups.members().end() && std::ranges::any_of(managers->second, is_local),
          .waits_for_all = view.waiting_for_all,
          .lacks_carrier = lacks_carrier,
          .detects_late = waits_for_grace,
          .has_forced_quorum = is_ring_complete() && view.quorate && view.members.size() == 1 && view.quorum == 1};
}

/// Returns whether the quorum view has changed.
bool Stack::Impl::drive_witness(Instant now) {
  if (!regular) return false;
  witness->on_manager(manager_report);
  auto output = witness->step(witness_situation(), now);
  if (output.hold) out.witness.hold = std::move(output.hold);
  if (output.save) out.witness.save = std::move(output.save);
  std::ranges::move(output.requests, std::back_inserter(out.witness.requests));
  std::ranges::move(output.notes, std::back_inserter(out.notes));
  if (output.statement) {
    Writer payload;
    payload.u8(static_cast<std::uint8_t>(ControlKind::witness));
    payload.u32(regular->ring.rep.value);
    payload.u64(regular->ring.seq);
    payload.u64(client_id);
    payload.bytes(*output.statement);
    groups.control(payload.take(), groups::Guarantee::agreed);
  }
  return quorum.set_witness(witness->view(), witness->obstacle());
}

bool Stack::Impl::on_witness_control(NodeId from, BytesView payload) {
  Reader in(payload);
  if (static_cast<ControlKind>(in.u8()) != ControlKind::witness) return false;
  const RingId sent_in{NodeId{in.u32()}, in.u64()};
  const auto id = in.u64();
  const auto statement = in.bytes();
  if (in.ok() && witness && from != self && id == client_id) witness->on_statement(sent_in, statement);
  return true;
}

}  // namespace relevo::stack

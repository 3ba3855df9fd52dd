// From links to ring, from ring to groups and quorum, from groups to the clients: each in the order it came.
#include <algorithm>
#include <iterator>

#include "common/message/codes/totem.hpp"
#include "membership/stack/impl.hpp"
#include "membership/wire/codec.hpp"

namespace relevo::stack {

namespace {
void append(Notes& to, Notes& from) {
  std::move(from.begin(), from.end(), std::back_inserter(to));
}
}  // namespace

void Stack::Impl::take(links::Output output, Instant now) {
  std::move(output.sends.begin(), output.sends.end(), std::back_inserter(out.sends));
  std::move(output.hosts.begin(), output.hosts.end(), std::back_inserter(out.hosts));
  std::move(output.silent.begin(), output.silent.end(), std::back_inserter(out.silent_paths));
  append(out.notes, output.notes);
  out.is_dropped_by_peer = out.is_dropped_by_peer || output.is_dropped_by_peer;
  if (const auto& heard = output.heard) life.on_frame(heard->node, heard->incarnation, heard->heartbeat, now);
  for (auto& event : output.events) {
    stirred = stirred || !std::holds_alternative<links::Received>(event);
    if (const auto* up = std::get_if<links::PeerUp>(&event)) {
      lacks_carrier = false;
      take(ring.step(totem::PeerUp{up->node}, now));
    } else if (const auto* down = std::get_if<links::PeerDown>(&event)) {
      record_takeover_time(down->takeover);
      take(ring.step(totem::PeerDown{down->node}, now));
    } else if (const auto* switched = std::get_if<links::PathSwitched>(&event)) {
      take(ring.step(totem::PathSwitched{switched->node}, now));
    } else if (auto* received = std::get_if<links::Received>(&event)) {
      if (on_outside(received->from, received->body) || on_watchdog_packet(received->from, received->body)) continue;
      auto packet = wire::decode(std::move(received->body));
      if (packet) {
        if (const auto* join = std::get_if<wire::Join>(&*packet); join != nullptr && join->leave) {
          stirred = true;
          quorum.on_leaving(received->from);
        }
        if (const auto* ring_of = std::get_if<wire::MergeDetect>(&*packet)) on_other_ring(received->from, *ring_of, now);
        take(ring.step(totem::Receive{received->from, std::move(*packet)}, now));
      } else {
        ++undecodable;
      }
    }
  }
  if (output.beat) take(ring.step(totem::Beat{}, now));
  tell_room(now);
}

void Stack::Impl::take(totem::Output output) {
  if (output.store) out.store_ring_seq = std::max(out.store_ring_seq.value_or(0), *output.store);
  for (const auto& packet : output.sends) send(packet);
  append(out.notes, output.notes);
  for (auto& event : output.events) on_ring_event(std::move(event));
}

void Stack::Impl::send(const totem::Send& packet) {
  const auto body = wire::image(packet.packet);
  auto frames = packet.to ? links.send_to(*packet.to, *body) : links.send_all(*body);
  std::move(frames.begin(), frames.end(), std::back_inserter(out.sends));
}

void Stack::Impl::on_ring_event(totem::Event event) {
  stirred = true;
  if (auto* delivery = std::get_if<totem::Delivery>(&event)) return take(groups.on_delivery(std::move(*delivery)));
  const auto& configuration = std::get<Configuration>(event);
  if (configuration.kind == Configuration::Kind::regular) {
    regular = configuration;
    // Only after the groups have taken it: what they held of the old ring is of the time when it broke up, and part of what this
    // node says of itself in the next one.
    take(groups.end_of_ring());
    hold_sync_after_early_detection();
    hold_sync_until_takeover();
    take(groups.on_configuration(configuration, sync_note()));
    breaking_up = false;
    return;
  }
  breaking_up = true;
  has_lost_members = regular && regular->members != configuration.members;
  take(groups.on_configuration(configuration, {}));
  if (quorum.on_transitional(configuration)) tell_all(quorum.view());
}

void Stack::Impl::take(std::vector<groups::Event> events) {
  for (auto& event : events) {
    if (auto* configuration = std::get_if<Configuration>(&event)) {
      on_configuration_of_groups(*configuration);
      tell_all(std::move(*configuration));
    } else if (const auto* synced = std::get_if<groups::Synced>(&event)) {
      compute_level(*synced);
      // Without this sync the node gets no quorum, so it starts nothing and fences no node before it has left.
      if (stay_out_of_old_cluster(*synced)) continue;
      compare_timers(*synced);
      on_synced(*synced);
      settle_configuration(*synced);
      compare_keys(*synced);
      if (taken_over_early && groups.is_synced()) on(*std::exchange(taken_over_early, std::nullopt), step_time);
    } else if (const auto* controlled = std::get_if<groups::Controlled>(&event)) {
      on_controlled(*controlled);
    } else if (const auto* unreadable = std::get_if<groups::Unreadable>(&event)) {
      leave_as_too_old(unreadable->from);
    } else if (auto* told = std::get_if<groups::ToClients>(&event)) {
      ClientEvent e{false, std::move(told->clients), {}};
      std::visit([&](auto& body) { e.body = std::move(body); }, told->body);
      out.events.push_back(std::move(e));
    }
  }
}

void Stack::Impl::on_controlled(const groups::Controlled& controlled) {
  if (on_reload_control(controlled.from, controlled.payload)) return;
  if (on_keys_control(controlled.from, controlled.payload)) return;
  if (on_leave_node(controlled.from, controlled.payload)) return;
  if (on_device_control(controlled.from, controlled.payload)) return;
  if (on_witness_control(controlled.from, controlled.payload)) return;
  if (on_quorum_control(controlled.from, controlled.payload)) return;
  leave_as_too_old(controlled.from);
}

/// Feeds the ring until it is full. What it refuses stays first in line.
void Stack::Impl::submit_outgoing(Instant now) {
  while (phase == Phase::running && !sync_held_until) {
    auto* next = groups.outgoing();
    if (next == nullptr) return;
    auto output = ring.submit(std::move(next->payload), next->guarantee, now);  // a refused payload stays where it is
    const auto refused = output.refused;
    if (!refused || refused->kind != ErrorKind::try_again) groups.pop_outgoing();
    if (refused && refused->kind != ErrorKind::try_again)
      out.notes.push_back({Level::error, msg::totem::message_refused(refused->reason)});
    take(std::move(output));
    if (refused) return;
  }
}

void Stack::Impl::tell_all(EventBody body) {
  if (const auto* view = std::get_if<QuorumView>(&body)) has_had_quorum = has_had_quorum || view->quorate;
  out.events.push_back(ClientEvent{true, {}, std::move(body)});
}

}  // namespace relevo::stack

// What relevo-membershipd does around the witness client. It follows witness.cpp and device.cpp in membership/stack.
#include <algorithm>

#include "tests/sim/cluster/world.hpp"

namespace relevo::sim {

void World::start_witness(Host& host) {
  if (!scenario_.witness) return;
  if (now_ >= host.witness.hold_expires) host.witness.hold.reset();
  if (!host.witness.hold) store_.votes().on_release(host.id);
  const auto& peer = peer_of(host);
  const witness::Settings settings{.self = host.id,
                                   .peer = peer.id,
                                   .peer_name = peer.name,
                                   .late_claim = scenario_.late_claim,
                                   .check_interval = scenario_.check_interval,
                                   .name = host.name};
  quorum::Options options;
  options.device = true;
  options.device_votes = 1;
  options.device_id = device_id;
  options.votes = {{host.id, 1}, {peer.id, 1}};
  bus_.at(host.id).witness = std::make_shared<WitnessDaemon>(WitnessDaemon{
      {{settings, device_id, rng_.next(), host.disk.witness, host.witness.hold}, now_}, {options, host.id}});
}

void World::on_witness(Host& host, Duration delay, Event event) {
  on_host(host, delay, [daemon = std::weak_ptr(bus_.at(host.id).witness), event = std::move(event)] {
    if (!daemon.expired()) event();
  });
}

witness::Client* World::witness_client(const Host& host) {
  return scenario_.witness && bus_.at(host.id).witness ? &bus_.at(host.id).witness->client : nullptr;
}

void World::drive_witness(Host& host) {
  auto& own = bus_.at(host.id);
  auto& client = own.witness->client;
  auto& quorum = own.witness->quorum;
  const auto& view = quorum.view();
  const auto ring = own.ring->id;
  const bool is_synced = view.ring == ring;
  perform_witness(host, client.step({.ring = ring,
                                     .has_peer = own.ring->members.size() > 1,
                                     .is_synced = is_synced,
                                     .has_joint_quorum = view.quorate && view.members.size() > 1,
                                     .has_manager = std::ranges::count(own.group, host.id, &Member::node) > 0,
                                     .lacks_carrier = !host.has_carrier},
                                    now_));
  quorum.set_witness(client.view(), client.obstacle());
  quorum.set_device_state(client.is_alive(), client.is_refused(view.ring), client.keeps_vote());
  bus_.publish_quorum(own);
  if (const bool vote = client.has_vote(ring); is_synced && vote != (own.witness->voted_in == ring)) {
    own.witness->voted_in = vote ? std::optional(ring) : std::nullopt;
    bus_.send(host.id, Control{groups::Guarantee::safe, [from = host.id, ring, vote](BusDaemon& to) {
                                 to.witness->quorum.on_device(from, ring, vote, device_id);
                               }});
  }
  const auto due = client.next_deadline();
  if (due && *due <= now_) return violation(Check::controller_bug, "the witness client loops on " + host.name);
  if (!due || !set_earlier(own.witness->timer, *due)) return;
  on_witness(host, *due - now_, [this, &host, &timer = own.witness->timer, due] {
    if (timer != due) return;
    timer.reset();
    drive_witness(host);
  });
}

void World::perform_witness(Host& host, const witness::Output& output) {
  for (const auto& note : output.notes) log("  {}: {}", host.name, note.message);
  if (output.hold) {
    host.witness.hold = host.disk.run_full ? std::nullopt : *output.hold;
    check_hold(host, *output.hold);
    bus_.note_change();
  }
  if (output.hold || !output.requests.empty()) host.witness.hold_expires = now_ + 90s;
  if (output.save)
    on_disk(host, between(1ms, 15ms), &World::on_witness, [this, &host, saved = *output.save] {
      if (!host.disk.full) {
        host.disk.witness = saved;
        store_.votes().on_saved(host.id, saved);
      }
      witness_client(host)->on_saved(host.disk.full ? verbatim("No space left on device") : UserMessage(), now_);
      drive_witness(host);
    });
  const std::weak_ptr sender = bus_.at(host.id).witness;
  for (const auto& request : output.requests)
    store_.send(host.witness.path, request, [this, &host, request, sender](const witness::Answer& answer) {
      if (scenario_.trace != Trace::off) log("  {}: {}", host.name, describe(request, answer));
      if (sender.expired()) return;
      on_witness(host, 0s, [this, &host, answer] {
        witness_client(host)->on_answer(answer);
        drive_witness(host);
      });
    });
  if (!output.statement) return;
  const auto deliver = [from = host.id, ring = bus_.at(host.id).ring->id, bytes = *output.statement](BusDaemon& to) {
    if (to.id != from) to.witness->client.on_statement(ring, bytes);
  };
  bus_.send(host.id, Control{groups::Guarantee::agreed, deliver});
}

void World::check_hold(const Host& host, const std::optional<witness::Hold>& hold) {
  using Verdict = VoteChecker::Verdict;
  if (!hold) return store_.votes().on_release(host.id);
  const auto verdict = store_.votes().on_hold(*hold);
  if (verdict == Verdict::no_win) return;
  count("won claims");
  if (verdict == Verdict::correct) return;
  if (verdict == Verdict::stale_holder)
    return violation(Check::stale_holder, host.name + " has won the vote, although its peer had it last");
  // The episodes that forbid stops leave the holder enough time for its repair.
  if (verdict == Verdict::two_holders || !harmless_fault_.empty())
    return violation(Check::two_holders, host.name + " has won the vote that its peer holds");
  log("the remaining risk of a witness has occurred");
  if (!std::exchange(have_both_won_, true)) count(remaining_risks);
}

}  // namespace relevo::sim

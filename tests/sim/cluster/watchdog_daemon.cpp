// What relevo-membershipd does around the watchdog core: it passes on the membership, packets and commands.
#include <algorithm>

#include "tests/sim/cluster/world.hpp"

namespace relevo::sim {

void World::start_watchdog(Host& host) {
  if (!scenario_.has_watchdog()) return;
  auto& own = host.watchdog;
  if (!own.armed) own.clock_rate = rng_.chance(1, 2) ? 955 : 1050;  // 10 % apart
  const watchdog::Options options{host.id,   ++last_id_,   std::to_string(host.boot), host.disk.promises,
                                  own.armed, own.last_feed};
  own.daemon = std::make_unique<WatchdogDaemon>(options, own.local(now_));
  if (scenario_.administrator && own.armed && own.was_idle) feed_watchdog(host, watchdog::Holdings::nothing);
  configure_watchdog(host);
  update_watchdog_membership(host);
}

void World::configure_watchdog(Host& host) {
  watchdog::Settings settings{.enabled = true, .paused = watchdogs_paused_, .timers = {100ms, 400ms, failure_grace}};
  settings.sbd.watchdog_timeout = watchdog::recommended_timeout(settings.timers);
  for (std::size_t disk = 0; disk < scenario_.sbd_disks; ++disk) settings.sbd.devices.push_back(std::to_string(disk));
  feed_watchdog(host, settings);
}

void World::on_watchdog(Host& host, Duration delay, Event event) {
  if (!host.watchdog.daemon) return;
  on_host(host, delay, [&host, incarnation = host.watchdog.daemon->incarnation, event = std::move(event)] {
    if (host.watchdog.daemon && host.watchdog.daemon->incarnation == incarnation) event();
  });
}

/// The arbiter answers a node until it has given its vote to the other half. A witness vouches for its holder.
bool World::arbiter_vouches_for(const Host& host) {
  if (const auto* client = witness_client(host)) return client->last_vouch().has_value();
  const auto& own = bus_.at(host.id);
  return scenario_.arbiter && own.reaches_arbiter && (own.quorum.quorate || own.quorum.in_doubt) &&
         std::ranges::none_of(bus_.daemons(), [&](const auto& other) {
           return other.second.quorum.device_vote && !other.second.paused && other.second.ring != own.ring;
         });
}

void World::update_watchdog_membership(Host& host) {
  auto* daemon = host.watchdog.daemon.get();
  if (daemon == nullptr || host.paused) return;
  const auto& own = bus_.at(host.id);
  watchdog::Membership view;
  for (const auto* node : nodes_) view.votes[node->id] = 1;
  view.ring = own.ring->id;
  view.members = {own.ring->members.begin(), own.ring->members.end()};
  view.quorate = own.quorum.quorate;
  auto& basis = view.bases.settled;
  basis.expected = own.quorum.expected_votes;
  basis.device = own.quorum.device_votes;
  basis.deciders = view.votes;
  basis.rule.two_node = own.quorum.two_node;
  if (scenario_.arbiter) basis.rule.device_id = view.arbiter.id = device_id;
  if (arbiter_vouches_for(host)) view.arbiter.vouched = daemon->arbiter_ping;
  if (own.quorum.device_vote) {
    view.arbiter.vote_expires = host.watchdog.local(now_ + 1s);
    for (const auto* node : nodes_)
      if (!view.members.contains(node->id))
        view.arbiter.silent_since[node->id] = host.watchdog.local(node->watchdog.arbiter_vouched);
  }
  if (const auto* client = witness_client(host)) {
    const auto peer = peer_of(host).id;
    view.bases = own.witness->quorum.bases();
    view.arbiter = {};
    if (client->keeps_vote()) view.arbiter = {device_id, {}, {}, client->vote_expires()};
    if (const auto vouch = client->last_vouch()) view.arbiter.vouched = host.watchdog.local(*vouch);
    if (client->has_vote(view.ring) && !view.members.contains(peer))
      view.arbiter.silent_since[peer] = host.watchdog.local(client->silent_since(peer));
  }
  if (view == daemon->membership) return;
  daemon->membership = view;
  feed_watchdog(host, std::move(view));
}

void World::ping_arbiter(Host& host) {
  if (auto* client = witness_client(host)) client->request_vouch(now_);
  on_watchdog(host, between(200us, 2ms), [this, &host, sent = host.watchdog.local(now_)] {
    if (!arbiter_vouches_for(host)) return;
    host.watchdog.arbiter_vouched = now_;
    host.watchdog.daemon->arbiter_ping = sent;
    update_watchdog_membership(host);
  });
}

void World::feed_watchdog(Host& host, const watchdog::Input& input) {
  auto* daemon = host.watchdog.daemon.get();
  if (daemon == nullptr || failed()) return;
  auto output = daemon->core.step(input, host.watchdog.local(now_));
  host.watchdog.was_idle = daemon->core.holds_nothing();
  for (const auto& note : output.notes) log("  {}: {}", host.name, note.message);
  if (output.last_feed) host.watchdog.last_feed = output.last_feed;
  if (output.feed || output.arm || output.disarm) host.watchdog.last_feed.reset();
  if (output.self_fence) return reset_host(host, output.self_fence->action == sbd::TimeoutAction::off);
  for (auto& packet : output.sends) send_watchdog_packet(host, std::move(packet));
  if (output.ping_arbiter && scenario_.arbiter) ping_arbiter(host);
  for (const auto& job : output.disk_jobs) run_disk_job(host, job);
  if (output.store) store_promises(host, *output.store);
  // The core requests proof after each change of its mode. Comparing the state after every step would be slow.
  if (output.ping_arbiter) publish_watchdog_state(host);
  if (output.hold_confirmed) answer_watchdog_request(host, std::exchange(daemon->hold, {}));
  for (const auto& [target, status] : output.fence_results) {
    log("  {}: the watchdog fence of n{} {}", host.name, target, status ? "succeeds" : "fails");
    if (status) count("successful fences");
    if (const auto waiting = daemon->fences.extract(target))
      answer_watchdog_request(host, waiting.mapped(), status ? UserMessage() : status.error().reason);
  }
  if (output.disarm) host.watchdog.armed.reset();
  if (output.arm) return arm_device(host, *output.arm);
  if (output.feed) return feed_device(host, *output.feed);
  set_watchdog_timer(host);
}

void World::set_watchdog_timer(Host& host) {
  auto& own = host.watchdog;
  const auto due = own.daemon->core.next_deadline();
  if (!due) return;
  const auto when = std::max(Instant(own.real(due->time_since_epoch())), now_ + 100us);
  if (!set_earlier(own.daemon->timer, when)) return;
  on_watchdog(host, when - now_, [this, &host, when] {
    auto& daemon = *host.watchdog.daemon;
    if (daemon.timer != when) return;
    daemon.timer.reset();
    if (daemon.core.next_deadline() > host.watchdog.local(now_)) return set_watchdog_timer(host);
    feed_watchdog(host, watchdog::Tick{});
  });
}

void World::send_watchdog_packet(Host& from, watchdog::Packet packet) {
  auto& to = hosts_.at(std::exchange(packet.peer, from.id));
  if (to.side != from.side || fails(2)) return;
  on_watchdog(to, between(100us, 2ms),
              [this, &to, input = watchdog::Input(std::move(packet))] { feed_watchdog(to, input); });
}

void World::store_promises(Host& host, const watchdog::Promises& promises) {
  on_disk(host, between(1ms, 15ms), &World::on_watchdog, [this, &host, promises] {
    if (!host.disk.full) host.disk.promises = promises;
    feed_watchdog(host, watchdog::Stored{host.disk.full ? verbatim("No space left on device") : UserMessage()});
  });
}

void World::connect_to_membership(Host& host) {
  bus_.connect(host.id);
  if (!host.watchdog.daemon) return;
  host.watchdog.daemon->published.reset();
  publish_watchdog_state(host);
}

void World::publish_watchdog_state(Host& host) {
  auto& daemon = *host.watchdog.daemon;
  auto state = daemon.core.state();
  const auto& own = host.watchdog;
  if (own.has_unreported_reset) {
    state.last_reset = watchdog::SelfReset{{}, verbatim("no proof")};
    const auto is_recent = [&](Instant reset) { return reset + 1h > own.self_resets.back(); };
    state.recent_resets = static_cast<std::uint32_t>(std::ranges::count_if(own.self_resets, is_recent));
  }
  if (daemon.published == state) return;
  daemon.published = state;
  bus_.tell_client(host.id, std::move(state));
}

void World::answer_watchdog_request(Host& host, std::optional<WatchdogRequest> waiting, const UserMessage& error) {
  if (waiting && waiting->generation == host.generation)
    bus_.tell_client(host.id, controller::WatchdogAnswer{waiting->id, error});
}

void World::run_watchdog_command(Host& host, const watchdog::Command& command, WatchdogRequest waiting) {
  auto& daemon = *host.watchdog.daemon;
  if (const auto* holdings = std::get_if<watchdog::Holdings>(&command)) {
    log("  {}: {}", host.name, watchdog::hold_command(*holdings));
    daemon.hold = waiting;
    const bool is_ignored = planted(PlantedBug::holdings_ignored);
    if (!watchdog::needs_confirmation(*holdings) || is_ignored)
      answer_watchdog_request(host, std::exchange(daemon.hold, {}));
    feed_watchdog(host, is_ignored ? watchdog::Holdings::nothing : *holdings);
  } else if (const auto* fence = std::get_if<watchdog::FenceRequest>(&command)) {
    log("  {}: {}", host.name, watchdog::fence_command(*fence));
    daemon.fences[fence->target] = waiting;
    feed_watchdog(host, *fence);
  } else {
    const auto cancel = std::get<watchdog::CancelFence>(command);
    daemon.fences.erase(cancel.target);
    feed_watchdog(host, cancel);
  }
}

void World::send_watchdog_commands(Host& host, const std::vector<controller::WatchdogCommand>& commands) {
  for (const auto& one : commands) {
    if (const auto* fence = std::get_if<watchdog::FenceRequest>(&one.command)) {
      AgentRun call;
      call.resource = "the watchdog";
      call.target = fence->target;
      check_fence_call(host, call);
      hosts_.at(fence->target).watchdog.fence_ordered = true;
    }
    on_watchdog(host, 0s, [this, &host, one, generation = host.generation] {
      run_watchdog_command(host, one.command, {one.id, generation});
    });
  }
}

}  // namespace relevo::sim

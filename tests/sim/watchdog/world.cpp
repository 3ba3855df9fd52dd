// The simulated hosts and their surroundings; see world.hpp.
#include "tests/sim/watchdog/world.hpp"

#include <algorithm>
#include <string>

namespace relevo::watchdog::sim {
namespace {

constexpr Duration detection_time = 300ms, arbiter_lease = 1s;

Instant clock_of(const Host& host, Duration time) {
  return Instant(host.id.value * 1h + (host.fast_clock ? time + time / 10 : time));
}
Duration true_length(const Host& host, Duration measured) {
  return host.fast_clock ? measured * 10 / 11 + 2ns : measured;
}

}  // namespace

World::World(const Layout& layout, std::uint64_t seed)
    : disks(layout.disks), layout_(layout), rng_(seed), hosts_(layout.nodes) {
  Settings settings{.enabled = true, .timers = layout.timers};
  settings.sbd.watchdog_timeout = layout.timeout;
  for (std::size_t disk = 0; disk < layout.disks; ++disk) settings.sbd.devices.push_back(std::to_string(disk));
  for (std::uint32_t node = 1; node <= layout.nodes; ++node) {
    host(node).id = NodeId(node);
    host(node).fast_clock = layout.clocks_differ && rng_.chance(1, 2);
    host(node).settings = settings;
    configured_.votes[NodeId(node)] = 1;
  }
  auto& basis = configured_.bases.settled;
  basis.deciders = configured_.votes;
  basis.device = layout.arbiter ? 1 : 0;
  basis.expected = layout.nodes + basis.device;
  basis.rule.auto_tie_breaker = layout.tie_breaker;
  basis.rule.two_node = layout.nodes == 2 && !layout.arbiter && !layout.tie_breaker && !layout.ignores_quorum;
  for (std::uint32_t node = 1; node <= layout.nodes; ++node) power_on(node);
  run(3s + Duration(rng_.between(0, 1'000'000'000)));
}

void World::run(Duration duration) {
  const auto end = now_ + duration;
  while (!events_.empty() && events_.begin()->first <= end) {
    const auto event = events_.extract(events_.begin());
    now_ = event.key();
    event.mapped()();
  }
  now_ = end;
}

int World::resets() const {
  int sum = 0;
  for (const auto& each : hosts_) sum += each.resets;
  return sum;
}

void World::after(Duration delay, std::function<void()> event) { events_.emplace(now_ + delay, std::move(event)); }

void World::in_daemon(Host& host, Duration delay, std::function<void()> work) {
  after(delay, [this, &host, process = host.process, work = std::move(work)] {
    if (!host.core || host.process != process) return;
    if (now_ < host.stalled_until || !host.backlog.empty())
      host.backlog.push_back(work);
    else
      work();
  });
}

void World::input(Host& host, Duration delay, const Input& event) {
  in_daemon(host, delay, [this, &host, event] { step(host, event); });
}

Instant World::local_time(std::uint32_t node) { return clock_of(host(node), now_); }

void World::power_on(std::uint32_t node) {
  if (std::exchange(host(node).powered, true)) return;
  ++host(node).boots;
  start_daemon(host(node));
}

void World::power_off(std::uint32_t node) {
  auto& off = host(node);
  off.powered = off.active = false;
  off.armed.reset();
  off.expiry.reset();
  kill_daemon(off);
}

void World::reset(Host& host) {
  ++host.resets;
  power_off(host.id.value);
}

void World::kill_daemon(Host& host) {
  host.core.reset();
  host.alarm.reset();
  host.backlog.clear();
  host.stalled_until = {};
  ++host.process;
  detect_change();
}

void World::start_daemon(Host& host) {
  if (!host.powered || host.core) return;
  if (layout_.bug == Bug::restart_feeds && host.armed) set_expiry(host, host.armed->granted.timeout);
  host.core = std::make_unique<Core>(
      Options{host.id, ++host.process, std::to_string(host.boots), host.stored, host.armed, host.last_feed},
      clock_of(host, now_));
  host.process_started = now_;
  host.membership = configured_;
  step(host, host.settings);
  step(host, host.membership);
  input(host, {}, host.active ? Holdings::active : Holdings::wanted);
  detect_change();
}

void World::restart_daemon(std::uint32_t node, Duration downtime) {
  kill_daemon(host(node));
  after(downtime, [this, node] { start_daemon(host(node)); });
}

void World::stall(std::uint32_t node, Duration duration) {
  auto& stalled = host(node);
  stalled.stalled_until = std::max(stalled.stalled_until, now_ + duration);
  detect_change();
  after(duration, [this, &stalled] {
    detect_change();
    while (now_ >= stalled.stalled_until && !stalled.backlog.empty()) {
      const auto work = std::move(stalled.backlog.front());
      stalled.backlog.erase(stalled.backlog.begin());
      work();
    }
  });
}

void World::cut(std::uint32_t from, std::uint32_t to) {
  cuts_.emplace(NodeId(from), NodeId(to));
  detect_change();
}

void World::isolate(std::uint32_t node) {
  for (const auto& other : hosts_) cuts_.insert({{NodeId(node), other.id}, {other.id, NodeId(node)}});
  detect_change();
}

void World::heal() {
  cuts_.clear();
  detect_change();
}

void World::reload(std::uint32_t node) {
  input(host(node), {}, host(node).settings);
  in_daemon(host(node), {}, [this, node] { step(host(node), host(node).membership); });
}

void World::pause_all(bool paused) {
  for (auto& each : hosts_) {
    each.settings.paused = paused;
    reload(each.id.value);
  }
}

void World::hold(std::uint32_t node, Holdings holdings) {
  in_daemon(host(node), {}, [this, node, holdings] {
    if (holdings == Holdings::wanted && host(node).active) return;
    host(node).active = holdings == Holdings::active || holdings == Holdings::unmanaged;
    step(host(node), holdings);
  });
}

void World::fence(std::uint32_t by, std::uint32_t target, FenceAction action, Duration least_wait) {
  in_daemon(host(by), {}, [this, by, request = FenceRequest{NodeId(target), action, least_wait}] {
    host(by).fence_requests[request.target] = now_;
    step(host(by), request);
  });
}

void World::step(Host& host, const Input& event) {
  const auto output = host.core->step(event, clock_of(host, now_));
  // Half of the self-fences fail, so that only the watchdog ends the resources.
  if (output.self_fence && (!host.armed || rng_.chance(1, 2))) return reset(host);
  perform(host, output);
  set_alarm(host);
  if (output.arm) arm(host, *output.arm);
  if (output.feed) feed(host, *output.feed);
}

void World::perform(Host& host, const Output& output) {
  if (output.last_feed) host.last_feed = output.last_feed;
  if (output.feed || output.arm || output.disarm) host.last_feed.reset();
  if (output.disarm) {
    host.armed.reset();
    host.expiry.reset();
  }
  for (const auto& packet : output.sends) send(host, packet);
  if (output.ping_arbiter && layout_.arbiter) ping_arbiter(host);
  for (const auto& job : output.disk_jobs) access_disk(host, job);
  if (output.store) store(host, *output.store);
  if (output.hold_confirmed && !std::exchange(host.active, true)) host.active_since = now_;
  for (const auto& [id, status] : output.fence_results) {
    outcomes.push_back({id, status, now_});
    if (!status) continue;
    const auto& target = hosts_.at(id.value - 1);
    if (target.active && target.active_since < host.fence_requests.at(id)) ++overlaps;
  }
}

void World::set_alarm(Host& host) {
  const auto deadline = host.core->next_deadline();
  if (std::exchange(host.alarm, deadline) == deadline || !deadline) return;
  in_daemon(host, true_length(host, *deadline - clock_of(host, now_)), [this, &host, deadline] {
    if (host.alarm == deadline) step(host, Tick{});
  });
}

void World::arm(Host& host, const Arming& arming) {
  const auto timeout = std::max(arming.wanted, layout_.driver_minimum);
  host.armed =
      Armed{arming, {timeout, std::max(timeout - 1s, layout_.driver_minimum), layout_.resets_late}, "simulated"};
  set_expiry(host, timeout);
  if (host.driver_delay > 0s) return input(host, host.driver_delay, *host.armed);
  step(host, *host.armed);
}

void World::feed(Host& host, Duration timeout) {
  const auto stall_before = [&](Duration& duration, std::function<void()> rest) {
    stall(host.id.value, std::exchange(duration, {}));
    host.backlog.insert(host.backlog.begin(), std::move(rest));
  };
  if (host.stall_before_feed > 0s) {
    if (layout_.bug == Bug::repeated_feed) set_expiry(host, timeout);
    return stall_before(host.stall_before_feed, [this, &host, timeout] { feed(host, timeout); });
  }
  if (host.driver_delay > 0s) {
    const Duration until_effect(rng_.between(0, host.driver_delay.count()));
    return in_daemon(host, until_effect, [this, &host, timeout, rest = host.driver_delay - until_effect] {
      set_expiry(host, timeout);
      input(host, rest, Fed{});
    });
  }
  set_expiry(host, timeout);
  if (host.stall_after_feed > 0s) return stall_before(host.stall_after_feed, [this, &host] { step(host, Fed{}); });
  step(host, Fed{});
}

void World::set_expiry(Host& host, Duration timeout) {
  if (layout_.resets_late) timeout *= 2;
  const auto length = true_length(host, layout_.bug == Bug::slow_watchdog ? timeout * 3 / 2 : timeout);
  host.expiry = now_ + length;
  after(length, [this, &host] {
    if (host.expiry == now_) reset(host);
  });
}

void World::send(Host& from, Packet packet) {
  if (cuts_.contains({from.id, packet.peer})) return;
  if (layout_.bug == Bug::silence_from_boot) {
    auto message = *decode_packet(packet.body);
    auto* report = std::get_if<SilenceReport>(&message);
    if (report != nullptr && report->silence >= now_ - from.process_started) report->silence = now_;
    packet.body = encode_packet(message);
  }
  auto& to = host(packet.peer.value);
  in_daemon(to, random_delay(), [this, &to, &from, process = from.process, body = std::move(packet.body)] {
    if (!from.core || from.process == process) step(to, Packet{from.id, body});
  });
}

void World::store(Host& host, Promises promises) {
  if (layout_.bug == Bug::withdrawal_not_stored) promises.insert(host.stored.begin(), host.stored.end());
  in_daemon(host, random_delay(), [this, &host, promises = std::move(promises)] {
    host.stored = promises;
    input(host, random_delay(), Stored{});
  });
}

void World::access_disk(Host& host, const DiskJob& job) {
  const auto disk = std::stoul(job.path);
  if (host.hung_disks.contains(disk)) return in_daemon(host, 500ms, [this, &host, job] { access_disk(host, job); });
  if (host.failed_disks.contains(disk))
    return input(host, random_delay(), DiskDone{.id = job.id, .error = verbatim("I/O error")});
  in_daemon(host, random_delay(), [this, &host, job, disk] {
    const auto found = layout_.bug == Bug::cached_disk_read ? sbd::Mailbox{} : disks[disk][host.id];
    in_daemon(host, random_delay(), [this, &host, job, disk, found] {
      DiskDone done{job.id, {.watchdog = layout_.timeout, .msgwait = 2 * layout_.timeout}, found};
      if (job.kind == DiskJob::Kind::write && !sbd::is_fence_request(found.type))
        disks[disk][job.target] = {job.message, "peer"};
      if (job.kind == DiskJob::Kind::clear && found.type == job.message) disks[disk][host.id] = done.mailbox = {};
      step(host, done);
    });
  });
}

void World::ping_arbiter(Host& host) {
  const bool holds = vote_holders_.contains(host.id);
  if (!connected(host.id, arbiter_voter) || (!holds && layout_.bug != Bug::arbiter_answers_loser)) return;
  if (holds) last_pings_[host.id] = now_;
  ArbiterView view{.vouched = clock_of(host, now_), .vote_expires = clock_of(host, now_) + arbiter_lease};
  for (const auto& other : hosts_)
    if (host.membership.ring == granted_ring_ && !vote_holders_.contains(other.id))
      view.silent_since[other.id] = clock_of(host, last_pings_[other.id]);
  in_daemon(host, random_delay(), [this, &host, view] {
    host.membership.arbiter = view;
    step(host, host.membership);
  });
}

void World::detect_change() {
  after(detection_time, [this] { form_rings(); });
}

/// The rings depend on a random order, so a node with asymmetric connections keeps switching sides.
void World::form_rings() {
  std::vector<std::set<NodeId>> rings;
  const auto first = rng_.below(hosts_.size());
  for (std::size_t i = 0; i < hosts_.size(); ++i) {
    const auto& next = hosts_[(first + i) % hosts_.size()];
    if (!next.core || now_ < next.stalled_until) continue;
    const auto reaches = [&](NodeId member) { return connected(member, next.id); };
    const auto ring =
        std::ranges::find_if(rings, [&](const auto& members) { return std::ranges::all_of(members, reaches); });
    (ring == rings.end() ? rings.emplace_back() : *ring).insert(next.id);
  }
  std::ranges::sort(rings);
  const auto winner = std::ranges::find_if(rings, [&](const auto& members) {
    return layout_.arbiter && 2 * members.size() >= hosts_.size() && connected(*members.begin(), arbiter_voter);
  });
  for (auto ring = rings.begin(); ring != rings.end(); ++ring) install_ring(*ring, ring == winner);
}

void World::install_ring(const std::set<NodeId>& members, bool has_vote) {
  const RingId ring{*members.begin(), ++rings_};
  quorum::Presence present{{}, has_vote ? 1U : 0U};
  for (const auto id : members) present.votes[id] = 1;
  const bool quorate = quorum::judge(configured_.bases, present) == quorum::Verdict::satisfied;
  for (const auto id : members) {
    auto& member = host(id.value);
    in_daemon(member, random_delay(), [this, &member, ring, members, quorate] {
      if (ring.seq < member.membership.ring.seq) return;
      member.membership = {configured_.votes, configured_.bases, ring, members, quorate};
      step(member, member.membership);
    });
  }
  if (!has_vote) return;
  // The arbiter grants its vote when the leases of the other nodes have expired.
  chosen_ring_ = ring;
  granted_ring_ = {};
  std::erase_if(vote_holders_, [&](NodeId holder) { return !members.contains(holder); });
  after(arbiter_lease * 5 / 4, [this, ring, members] {
    if (chosen_ring_ != ring) return;
    granted_ring_ = ring;
    vote_holders_ = members;
  });
}

}  // namespace relevo::watchdog::sim

// Signs of life on every path, and the verdict of silence.
#include <algorithm>

#include "common/message/codes/totem.hpp"
#include "membership/links/state.hpp"

namespace relevo::links {

namespace {
/// A kernel answers within the round trip. But a virtual machine may stand still as a whole for a moment, kernel and all.
constexpr Duration host_patience = 6ms;
/// Of the last 128 heartbeats one may have been lost. On a worse path a few lost packets would look like a dead host.
constexpr std::uint32_t host_loss_permille = 8;
constexpr std::size_t times_told = 3;
constexpr Duration two_default_heartbeats = 400ms;
}  // namespace

/// At the pace, or out of turn: because the peer asks, or because a sign is missing.
void Links::Impl::send_heartbeat(Peer& peer, Path& path, Instant now, bool wants_echo) {
  if (!peer.session) return;
  Heartbeat h;
  h.sent_ns = clock_ns(now);
  h.echo_ns = path.peer_sent_ns;
  if (path.peer_sent_ns != 0) h.hold_ns = static_cast<std::uint64_t>((now - path.peer_sent_at).count());
  h.number = ++path.heartbeats;
  h.up = path.up;
  path.pressing = path.up && doubt_at(path) <= now;
  h.asks = path.up && (wants_echo || path.pressing);
  h.regular = path.regular_due - now <= path.pace.interval / 2;
  if (h.regular) path.regular_due = beat_now(path, now) + path.pace.interval;
  out.beat |= h.regular;
  h.keys = keys().tags();
  if (path.pressing) ask_host(path, now);
  if (path.pressing) out.silent.push_back({path.local, path.remote});
  path.next_heartbeat = h.asks ? now + asking_pace(path) : path.regular_due;
  ++counters.heartbeats_sent;
  emit(path, sealer.seal(seal::Kind::heartbeat, path.link, peer.session->incarnation, encode(h), key_for(*peer.session)));
}

/// When the beat at hand began, for this node or for another that was earlier: the next one is counted from there. So all nodes
/// are woken at the same time by their own clocks, and each finds the packets of the others while it is still awake.
Instant Links::Impl::beat_now(const Path& path, Instant now) {
  if (now - beat_began > path.pace.interval / 4) beat_began = now;
  return beat_began;
}

void Links::Impl::follow_beat(const Path& from, Instant now) {
  const auto left = now - from.meter.latency.smooth() / 2;
  if (left >= beat_now(from, now) || now - left > from.pace.interval / 4) return;
  beat_began = left;
  for (auto& [node, peer] : peers)
    for (auto& path : peer.paths) {
      const auto next = beat_began + path.pace.interval;
      if (!path.up || path.regular_due <= next) continue;
      path.regular_due = next;
      path.next_heartbeat = std::min(path.next_heartbeat, next);
    }
}

/// Since we are awake: what would be due within half an interval goes in the next tick, when all packets that wait are
/// read and can be echoed. So the paths of a node, and the nodes among each other, fall into step, and an idle node wakes
/// up a few times an interval instead of once for each path.
void Links::Impl::fall_into_step(Instant now) {
  for (auto& [node, peer] : peers)
    for (auto& path : peer.paths)
      if (path.up && path.regular_due - now <= path.pace.interval / 2) path.next_heartbeat = std::min(path.next_heartbeat, now);
}

void Links::Impl::on_heartbeat(Peer& peer, Path& path, const Heartbeat& heartbeat, Instant now) {
  // The peer had the path and has lost it: packets pass one way only, and this end would notice up to two time-outs
  // later. Both must know at once, or what runs on one of them is started elsewhere while it still runs here. What was
  // overtaken on its way says nothing: each end would take the other down for ever.
  const bool is_newest = static_cast<std::int32_t>(heartbeat.number - path.peer_heartbeat) > 0;
  if (is_newest && path.up && path.peer_has_it && !heartbeat.up) {
    path_down(peer, path, now, true);
    out.is_dropped_by_peer = !peer.up;
  }
  if (is_newest) {
    path.peer_has_it = heartbeat.up;
    path.peer_heartbeat = heartbeat.number;
  }
  if (heartbeat.sent_ns > path.peer_sent_ns) {
    path.peer_sent_ns = heartbeat.sent_ns;
    path.peer_sent_at = now;
  }
  path.meter.loss.came(heartbeat.number);
  if (path.up) path.hearing.sign(now, heartbeat.regular);
  const auto clock = clock_ns(now);
  if (heartbeat.echo_ns > path.last_echo_ns && heartbeat.echo_ns <= clock) {
    path.last_echo_ns = heartbeat.echo_ns;
    // The peer measures how long it held the echo by its own clock: where that runs faster, it may exceed the round trip.
    const auto away = clock - heartbeat.echo_ns;
    path.meter.latency.sample(Duration{static_cast<std::int64_t>(away - std::min(away, heartbeat.hold_ns))});
    if (path.up) path.confirmed.sign(now, heartbeat.regular);
    else good_round_trip(peer, path, now);
    if (path.shaky && path.last_echo_ns >= path.shaky_ns) set_shaky(path, false);
  }
  // One of the two still waits for its proof, or fears for the path: answer now, not at the next beat. A peer that lost a path
  // which is up here has echoed nothing since: it is asked to, or this end would lose the path, too, after the peer has it back.
  if (!heartbeat.up || !path.up || heartbeat.asks) send_heartbeat(peer, path, now, !heartbeat.up);
  if (!heartbeat.regular) return;
  follow_beat(path, now);
  fall_into_step(now);
}

void Links::Impl::ask_host(Path& path, Instant now) {
  if (!options.ask_hosts) return;
  path.host.asked(now, path.hearing.last());
  out.hosts.push_back({path.link, path.remote});
}

std::optional<Instant> Links::Impl::host_deadline(const Path& path) const {
  // While a longer timeout is still shrinking, the peer may need that long to notice a failure.
  if (!options.ask_hosts || path.hearing.timeout() > path.pace.ceiling) return std::nullopt;
  const auto patience = std::max<Duration>({path.meter.latency.smooth() * 4, asking_pace(path) * 2, path.pace.floor / 5, host_patience});
  const auto due = path.host.deadline(path.hearing.last(), patience);
  return due && path.meter.loss.permille() <= host_loss_permille ? due : std::nullopt;
}

bool Links::Impl::is_lost(const Path& path, Instant now) const {
  const auto dead = host_deadline(path);
  return path.hearing.deadline() <= now || path.confirmed.deadline() <= now || (dead && *dead <= now);
}

/// Returns the latest time at which the peer notices the loss of a silent path, minus the lag that the guard time covers.
Instant Links::Impl::earliest_takeover(const Path& path, Duration peer_ceiling) const {
  // The peer may have received one more heartbeat than this node.
  if (const auto dead = host_deadline(path)) return *dead + path.pace.interval - tolerated_lag;
  // It may also have learned more jitter. If its direction failed first, only its echo detector counts from that
  // heartbeat, and allows one interval more.
  const auto noticed = last_sign(path) + peer_ceiling + path.pace.interval * 2;
  // ICMP probing is for a LAN, where a split hardly ever falls between two heartbeats that are in step. To wait for
  // that case and the worst jitter together would delay every failover after a daemon hangs.
  return noticed - tolerated_lag - (options.ask_hosts ? two_default_heartbeats : Duration{});
}

void Links::Impl::set_shaky(Path& path, bool shaky) {
  if (shaky) path.shaky_ns = clock_ns(last_step);
  if (path.shaky == shaky) return;
  path.shaky = shaky;
  routes_stale = true;
}

void Links::Impl::tick_path(Peer& peer, Path& path, Instant now) {
  if (path.up && is_lost(path, now)) {
    auto& [earliest, with_earlier_release] = peer.takeover;
    earliest = std::max(earliest, earliest_takeover(path, path.pace.ceiling));
    with_earlier_release = std::max({with_earlier_release, earliest,
                                     earliest_takeover(path, ceiling_of(path.pace.floor, earlier_release_jitter))});
    path_down(peer, path, now, true);
  }
  if (!path.up) {
    if (path.next_hello > now) return;
    // To a peer that may still hear this node: it is to know that nothing comes back.
    if (path.hellos < times_told) send_heartbeat(peer, path, now);
    send_hello(path, now);
    return;
  }
  if (!path.shaky && shaky_at(path) <= now) set_shaky(path, true);
  if (path.usable_at && *path.usable_at <= now) {
    out.notes.push_back({Level::info, msg::totem::link_in_use_again(path.link, peer.node)});
    open_path(peer, path);
  }
  if (path.next_heartbeat <= now || (!path.pressing && doubt_at(path) <= now)) send_heartbeat(peer, path, now);
  probe(peer, path, now);
}

}  // namespace relevo::links

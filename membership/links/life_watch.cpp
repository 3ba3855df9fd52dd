// Dates the signs of life, and decides which of them form an unbroken series; see life_watch.hpp.
#include "membership/links/life_watch.hpp"

#include <algorithm>

namespace relevo::links {

namespace {
using Source = SignOfLife::Source;

/// Leaves room for three lost probes.
constexpr Duration shortest_period = LifeWatch::probe_interval * 5;
/// Linux sends one "port unreachable" error per second to each address.
constexpr Duration port_closed_period = 1250ms;
/// The time that the daemon needs to read the packets that arrived during a pause.
constexpr Duration backlog_time = 20ms;
}  // namespace

void LifeWatch::watch(const std::set<NodeId>& nodes, Instant now) {
  notice_pause(now);
  std::erase_if(watches_, [&](const auto& entry) { return !nodes.contains(entry.first); });
  for (const auto node : nodes) {
    watches_[node] = {now, now};
    for (auto& [source, track] : evidence_[node].tracks) {
      track.is_reported = false;
      track.next_report = now;
    }
  }
}

void LifeWatch::on_echo_reply(NodeId node, Instant asked, Instant now) {
  notice_pause(now);
  if (asked > now) return;
  auto& evidence = evidence_[node];
  auto first = asked;
  auto round_trip = now - asked;
  if (evidence.round_trip) {
    const auto& pings = evidence.tracks.at(Source::ping);
    if (continues(pings, asked)) {
      first = pings.first;
      round_trip = std::min(round_trip, *evidence.round_trip);
    }
    if (asked <= pings.last) return;
  }
  evidence.round_trip = round_trip;
  // The reply may have waited in the socket. It proves only that the host was running after the request was sent.
  record(node, Source::ping, first, asked, std::min(shortest_period + round_trip * 2, shortest_reboot));
}

/// Returns whether the reply to a request of time `asked` follows the earlier ones without a gap.
bool LifeWatch::continues(const Track& pings, Instant asked) const {
  const auto gap = asked - pings.last;
  if (gap > shortest_reboot) return false;
  // The host could not answer while this process sent no request.
  const auto paused = pause_ ? std::min(pause_->until, asked) - std::max(pause_->from, pings.last) : Duration{};
  return gap - std::max(paused, Duration{}) <= pings.period;
}

void LifeWatch::on_port_closed(NodeId node, Instant now) {
  notice_pause(now);
  auto& evidence = evidence_[node];
  // Echo replies are better evidence, and the long period of these errors would delay a correct fence.
  if (evidence.round_trip && now - evidence.tracks.at(Source::ping).last <= max_age) return;
  evidence.round_trip.reset();
  // The errors are too far apart to rule out a reboot between them.
  const auto arrival = earliest_arrival(now);
  record(node, Source::ping, arrival, arrival, port_closed_period);
}

void LifeWatch::on_frame(NodeId node, Incarnation incarnation, Duration heartbeat, Instant now) {
  notice_pause(now);
  auto& evidence = evidence_[node];
  const auto arrival = earliest_arrival(now);
  const auto frames = evidence.tracks.find(Source::link);
  // An incarnation belongs to one process, so no silence between its frames can hide a reboot.
  const bool is_same_process = frames != evidence.tracks.end() && evidence.incarnation == incarnation;
  evidence.incarnation = incarnation;
  if (is_same_process && arrival <= frames->second.last) return;
  record(node, Source::link, is_same_process ? frames->second.first : arrival, arrival,
         std::max(heartbeat * 3 / 2, shortest_period));
}

void LifeWatch::on_arbiter(const SignOfLife& sign, Instant now) {
  if (!watches_.contains(sign.node)) return;
  const auto& tracks = evidence_[sign.node].tracks;
  const auto heard = now - sign.age;
  // The arbiter gives the same answer until it hears the node again. Only the network delay differs.
  const auto known = tracks.find(Source::arbiter);
  if (known != tracks.end() && heard < known->second.last + probe_interval / 2) return;
  record(sign.node, Source::arbiter, heard - sign.unbroken, heard, sign.period);
}

void LifeWatch::record(NodeId node, Source source, Instant first, Instant last, Duration period) {
  auto& track = evidence_[node].tracks[source];
  track = {first, last, period, false, track.next_report};
}

void LifeWatch::notice_pause(Instant now) {
  if (const auto due = next_deadline(); due && now - std::max(*due, last_step_) > probe_interval)
    pause_ = {last_step_, now};
  last_step_ = now;
}

/// Returns the earliest time at which a packet that is read now can have arrived.
Instant LifeWatch::earliest_arrival(Instant now) const {
  return pause_ && now - pause_->until <= backlog_time ? pause_->from : now;
}

/// Returns the time of the node's latest sign, or the start of the watch if that is later.
Instant LifeWatch::last_sign(NodeId node, const Watch& watch) const {
  auto latest = watch.began;
  for (const auto& [source, track] : evidence_.at(node).tracks) latest = std::max(latest, track.last);
  return latest;
}

std::vector<NodeId> LifeWatch::take_probes(Instant now) {
  notice_pause(now);
  std::vector<NodeId> due;
  for (auto& [node, watch] : watches_) {
    const auto interval = now - last_sign(node, watch) > long_silence ? slow_probe_interval : probe_interval;
    watch.next_probe = std::min(watch.next_probe, now + interval);
    if (now < watch.next_probe) continue;
    watch.next_probe = now + interval;
    due.push_back(node);
  }
  return due;
}

std::vector<SignOfLife> LifeWatch::take_signs(Instant now) {
  std::vector<SignOfLife> signs;
  for (const auto& [node, watch] : watches_) {
    for (auto& [source, track] : evidence_.at(node).tracks) {
      if (track.is_reported || now < track.next_report || now - track.last > max_age) continue;
      track.is_reported = true;
      // A busy member sends thousands of frames per second. The margin lets every echo reply through without delay.
      track.next_report = now + probe_interval * 4 / 5;
      signs.push_back({node, source, now - track.last, track.last - track.first, track.period});
    }
  }
  return signs;
}

std::optional<Instant> LifeWatch::next_deadline() const {
  std::optional<Instant> due;
  for (const auto& [node, watch] : watches_) due = std::min(due.value_or(watch.next_probe), watch.next_probe);
  return due;
}

}  // namespace relevo::links

// ffsplit: of an evenly split cluster one half. lms: one partition, however small.
#include "membership/arbiter/choose.hpp"

#include <algorithm>
#include <tuple>
#include <vector>

#include "common/message/codes/arbiter.hpp"

namespace relevo::arbiter {
namespace {

struct Partition {
  RingId ring;
  Nodes members;
  std::size_t connected = 0;
  bool holds = false;
  bool has_carrier = false;
  std::size_t cannot_serve = 0;  ///< the number of nodes that report so
};

/// Returns the first inconsistency between the reports, if there is one.
std::optional<MessageCode<0>> conflict(const Seats& seats) {
  const auto& first = seats.begin()->second;
  for (const auto& [node, seat] : seats) {
    if (seat.settings != first.settings) return msg::arbiter::settings_differ;
    if (seat.report.configured != first.report.configured) return msg::arbiter::node_lists_differ;
    if (seat.report.members.count(node) == 0) return msg::arbiter::membership_without_reporter;
    for (const auto member : seat.report.members) {
      const auto other = seats.find(member);
      if (other == seats.end()) continue;
      if (other->second.report.ring != seat.report.ring) return msg::arbiter::membership_forming;
      if (other->second.report.members != seat.report.members) return msg::arbiter::members_differ;
    }
  }
  return std::nullopt;
}

std::vector<Partition> partitions(const Seats& seats) {
  std::map<RingId, Partition> found;
  for (const auto& [node, seat] : seats) {
    auto& p = found[seat.report.ring];
    p.ring = seat.report.ring;
    p.members = seat.report.members;
    ++p.connected;
    p.cannot_serve += seat.report.cannot_serve ? 1U : 0U;
    p.holds = p.holds || seat.report.holds;
    p.has_carrier = p.has_carrier || !seat.report.lacks_carrier;
  }
  std::vector<Partition> out;
  for (auto& [ring, p] : found) out.push_back(std::move(p));
  return out;
}

NodeId tie_node(const TieBreaker& rule, const Nodes& configured) {
  if (rule.kind == TieBreaker::Kind::node || configured.empty()) return rule.node;
  return rule.kind == TieBreaker::Kind::highest ? *configured.rbegin() : *configured.begin();
}

std::size_t common(const Nodes& a, const Nodes& b) {
  return static_cast<std::size_t>(std::count_if(a.begin(), a.end(), [&](NodeId n) { return b.count(n) != 0; }));
}

}  // namespace

Seats up_to_date(Seats seats, std::uint64_t known) {
  const auto version = [](const auto& seat) { return seat.second.report.version; };
  const auto newest = std::ranges::max_element(seats, {}, version);
  if (newest == seats.end()) return seats;
  const auto& named = newest->second.report.configured;
  const bool all_here = std::ranges::all_of(named, [&](NodeId node) { return seats.count(node) != 0; });
  const auto least = version(*newest) < known && !all_here ? known : version(*newest);
  std::erase_if(seats, [&](const auto& seat) { return version(seat) < least; });
  return seats;
}

Choice choose(const Seats& seats, const std::optional<Granted>& last) {
  if (seats.empty()) return {true, msg::arbiter::no_nodes, {}};
  if (const auto why = conflict(seats)) return {false, *why, {}};
  const auto& settings = seats.begin()->second.settings;
  const auto& configured = seats.begin()->second.report.configured;
  const auto size = configured.size();
  auto found = partitions(seats);
  if (settings.algorithm == Algorithm::ffsplit) {
    // More than half needs no choice; less than half never gets the vote; of two halves one does.
    for (const auto& p : found)
      if (2 * common(p.members, configured) > size) return {true, msg::arbiter::majority, Granted{p.ring, p.members}};
    std::erase_if(found, [&](const Partition& p) { return 2 * common(p.members, configured) != size; });
  }
  if (found.empty()) return {true, msg::arbiter::partitions_too_small, {}};
  // Who has the vote keeps it as long as its ring lasts: a better one is no reason to stop what runs.
  if (last)
    for (const auto& p : found)
      if (p.ring == last->ring) return {true, msg::arbiter::keeps_vote, Granted{p.ring, p.members}};
  const auto tie = tie_node(settings.tie_breaker, configured);
  // First of all where something may run: nodes that were just started, and will join in a moment, are no reason to stop it.
  // A node that has lost its cable may still reach the arbiter. It would fence the node that clients can reach.
  // A node in standby would fence the node that serves, and then start nothing.
  const auto worth = [&](const Partition& p) {
    return std::tuple(p.holds, p.has_carrier, p.cannot_serve < p.members.size(), p.connected, p.members.size(), last ? common(p.members, last->members) : 0, p.members.count(tie), p.ring);
  };
  const auto best = std::max_element(found.begin(), found.end(), [&](const Partition& a, const Partition& b) { return worth(a) < worth(b); });
  return {true, found.size() == 1 ? msg::arbiter::only_partition : msg::arbiter::preferred_partition,
          Granted{best->ring, best->members}};
}

}  // namespace relevo::arbiter

// Quorum in the simulation: majorities, two nodes of which one is enough, and an arbiter's vote for one of two halves.
// What the real one does is in membership/quorum and membership/arbiter; here is only what a resource manager sees of
// it.
#include <algorithm>

#include "tests/sim_cluster/bus.hpp"

namespace relevo::sim {

QuorumView Bus::count(const BusDaemon& daemon, const std::vector<NodeId>& members) const {
  const auto device = arbiter_ ? 1U : 0U;
  const bool two_node = daemons_.size() == 2 && !arbiter_;
  QuorumView view;
  view.expected_votes = static_cast<std::uint32_t>(daemons_.size()) + device;
  view.quorum = two_node ? 1U : view.expected_votes / 2 + 1;
  view.total_votes = static_cast<std::uint32_t>(members.size());
  view.two_node = two_node;
  view.device_configured = arbiter_;
  view.device_votes = device;
  view.members = members;
  view.votes.assign(members.size(), 1);
  view.quorate = view.total_votes >= view.quorum && (!two_node || daemon.saw_all);
  view.ring = daemon.ring->id;
  view.reason = view.quorate ? "enough votes" : "too few votes";
  return view;
}

void Bus::set_quorum(BusDaemon& daemon, const std::vector<NodeId>& members, bool only_withdraw) {
  daemon.saw_all = daemon.saw_all || members.size() == daemons_.size();
  auto view = count(daemon, members);
  const auto& before = daemon.quorum;
  if (only_withdraw && (view.quorate || !before.quorate)) return;
  // Until the arbiter has chosen, what a half has had goes on.
  const bool is_half = 2 * members.size() == daemons_.size();
  view.in_doubt = arbiter_ && is_half && !view.quorate && (before.quorate || before.in_doubt);
  daemon.quorum = view;
  ++changes_;
  hand(daemon, view);
}

std::vector<NodeId> Bus::undecided() const {
  std::vector<NodeId> waiting;
  if (holds_ > 0) return waiting;
  for (const auto& [id, daemon] : daemons_) {
    if (!daemon.up || daemon.paused) continue;
    // Somebody has not noticed the end of its ring, or not heard the last word: that is waited for.
    if (daemon.ring->frozen || daemon.delivered < daemon.ring->voted) return {};
    const bool is_half = 2 * daemon.ring->members.size() == daemons_.size();
    if (daemon.quorum.quorate && daemon.quorum.device_vote) return {};
    if (is_half && !daemon.quorum.quorate) waiting.push_back(id);
  }
  return waiting;
}

/// One step: who loses is told first, and the winner only when nobody else may still act.
void Bus::arbitrate() {
  const auto waiting = undecided();
  if (waiting.empty()) return;
  const auto say = [](Ring& ring, bool yes) {
    ring.log.emplace_back(Vote{yes});
    ring.voted = ring.log.size();
  };
  const auto in_doubt = std::find_if(waiting.begin(), waiting.end(), [&](NodeId id) { return at(id).quorum.in_doubt; });
  const auto winner = at(in_doubt == waiting.end() ? waiting.front() : *in_doubt).ring;
  for (const auto id : waiting) {
    const auto& ring = at(id).ring;
    if (ring != winner && at(id).quorum.in_doubt) return say(*ring, false);
  }
  say(*winner, true);
}

void Bus::take_vote(BusDaemon& daemon, bool yes) {
  auto& view = daemon.quorum;
  view.in_doubt = false;
  view.device_vote = yes;
  if (yes) view.total_votes += view.device_votes;
  view.quorate = view.total_votes >= view.quorum;
  view.reason = yes ? "enough votes with the arbiter's" : "the arbiter has chosen the others";
}

}  // namespace relevo::sim

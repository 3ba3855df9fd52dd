// Simulated quorum: majorities, two_node, and the arbiter's vote for one half of a split. It models only what a
// resource manager can observe. The real implementation is in membership/quorum and membership/arbiter.
#include <algorithm>

#include "membership/quorum/tenure.hpp"
#include "tests/sim/cluster/bus.hpp"

namespace relevo::sim {

QuorumView Bus::count(const BusDaemon& daemon, const std::vector<NodeId>& members) const {
  const auto device = arbiter_ ? 1U : 0U;
  const bool two_node = daemons_.size() == 2 && !arbiter_;
  QuorumView view;
  view.expected_votes = static_cast<std::uint32_t>(daemons_.size()) + device;
  view.quorum = two_node ? 1U : view.expected_votes / 2 + 1;
  view.total_votes = static_cast<std::uint32_t>(members.size());
  view.two_node = view.wait_for_all = two_node;
  view.device_configured = arbiter_;
  view.device_votes = device;
  view.members = members;
  view.votes.assign(members.size(), 1);
  view.quorate = view.total_votes >= view.quorum && (!two_node || daemon.saw_all);
  view.waiting_for_all = two_node && !daemon.saw_all;
  view.ring = daemon.ring->id;
  view.reason = view.quorate ? "enough votes" : "too few votes";
  return view;
}

void Bus::set_quorum(BusDaemon& daemon, const std::vector<NodeId>& members, bool only_withdraw) {
  if (daemon.witness) return set_real_quorum(daemon, members, only_withdraw);
  daemon.saw_all = daemon.saw_all || members.size() == daemons_.size();
  auto view = count(daemon, members);
  const auto& before = daemon.quorum;
  if (only_withdraw && (view.quorate || !before.quorate)) return;
  // A half that had quorum is in doubt until the arbiter decides. Its resources keep running in the meantime.
  const bool is_half = 2 * members.size() == daemons_.size();
  view.in_doubt = arbiter_ && daemon.reaches_arbiter && is_half && !view.quorate && (before.quorate || before.in_doubt);
  daemon.quorum = view;
  ++changes_;
  hand(daemon, view);
}

void Bus::set_real_quorum(BusDaemon& daemon, const std::vector<NodeId>& members, bool only_withdraw) {
  auto& core = daemon.witness->quorum;
  if (only_withdraw) {
    if (core.on_transitional({Configuration::Kind::transitional, daemon.ring->id, members})) publish_quorum(daemon);
    return;
  }
  // The client learns of a ring before the members have exchanged their votes.
  on_witness_event_(daemon.id);
  std::map<NodeId, quorum::Info> infos;
  for (const auto id : members) infos[id] = at(id).witness->quorum.info();
  core.on_synced(daemon.ring->id, infos, true);
  publish_quorum(daemon);
}

void Bus::publish_quorum(BusDaemon& daemon) {
  const auto& view = daemon.witness->quorum.view();
  if (view == daemon.quorum) return;
  if (view.quorate || view.in_doubt)
    daemon.witness->had_quorum_in = view.ring;
  else if (daemon.witness->had_quorum_in == view.ring)
    daemon.lost_quorum_in = view.ring;
  daemon.quorum = view;
  ++changes_;
  hand(daemon, view);
}

std::uint64_t Bus::tenure(NodeId id) const {
  const auto& daemon = daemons_.at(id);
  if (!daemon.up || daemon.solitude == 0 || daemons_.size() != 2) return 0;
  if (daemon.witness) return quorum::tenure(daemon.quorum, daemon.solitude, 0, daemon.witness->client.tenure());
  if (!arbiter_) return daemon.solitude;
  const bool keeps_vote = daemon.vote_tenure != 0 && (daemon.quorum.device_vote || daemon.quorum.in_doubt);
  return keeps_vote ? daemon.solitude << 32U | daemon.vote_tenure : 0;
}

void Bus::cancel_wait_for_all(NodeId id) {
  auto& daemon = at(id);
  if (!daemon.up || !daemon.quorum.waiting_for_all) return;
  daemon.saw_all = true;
  set_quorum(daemon, daemon.ring->members, false);
}

std::vector<NodeId> Bus::undecided() const {
  std::vector<NodeId> waiting;
  if (holds_ > 0 && !is_realistic_) return waiting;
  for (const auto& [id, daemon] : daemons_) {
    if (!daemon.up || daemon.paused) continue;
    // The arbiter waits until every daemon has detected the membership change and has received the previous vote.
    if (daemon.ring->frozen || daemon.delivered < daemon.ring->voted) return {};
    const bool is_half = 2 * daemon.ring->members.size() == daemons_.size();
    if (daemon.quorum.quorate && daemon.quorum.device_vote) return {};
    // The lease of a silent node delays only a vote for the others.
    if (holds_ > 0 && daemon.ring->members != vote_holders_) continue;
    if (is_half && !daemon.quorum.quorate && daemon.reaches_arbiter) waiting.push_back(id);
  }
  return waiting;
}

Ring* Bus::majority_with_wrong_vote() const {
  if (!is_realistic_ || holds_ > 0) return nullptr;
  const auto reaches_arbiter = [this](NodeId id) { return daemons_.at(id).reaches_arbiter; };
  for (const auto& [id, daemon] : daemons_) {
    if (!daemon.up || daemon.ring->frozen || 2 * daemon.ring->members.size() <= daemons_.size()) continue;
    if (daemon.ring->has_vote != std::ranges::all_of(daemon.ring->members, reaches_arbiter)) return daemon.ring.get();
  }
  return nullptr;
}

/// Sends one decision of the arbiter. The losing half is notified first. The winning half gets the vote only after no
/// other half is in doubt.
void Bus::arbitrate() {
  const auto say = [this](Ring& ring, bool yes) {
    if (yes && !std::ranges::includes(std::exchange(vote_holders_, ring.members), ring.members)) ++vote_tenure_;
    ring.log.emplace_back(Vote{yes, vote_tenure_});
    ring.voted = ring.log.size();
    ring.has_vote = yes;
  };
  if (auto* majority = majority_with_wrong_vote()) return say(*majority, !majority->has_vote);
  const auto waiting = undecided();
  if (waiting.empty()) return;
  const auto in_doubt = std::find_if(waiting.begin(), waiting.end(), [&](NodeId id) { return at(id).quorum.in_doubt; });
  const auto winner = at(in_doubt == waiting.end() ? waiting.front() : *in_doubt).ring;
  for (const auto id : waiting) {
    const auto& ring = at(id).ring;
    if (ring != winner && at(id).quorum.in_doubt) return say(*ring, false);
  }
  say(*winner, true);
}

void Bus::lose_arbiter(NodeId id) {
  at(id).reaches_arbiter = false;
  ++holds_;
  ++changes_;
}

void Bus::expire_vote(NodeId id) {
  auto& daemon = at(id);
  if (!daemon.up || daemon.reaches_arbiter || (!daemon.quorum.device_vote && !daemon.quorum.in_doubt)) return;
  if (2 * daemon.quorum.members.size() > daemons_.size()) return;  // its members lose the vote together
  take_vote(daemon, false);
  ++changes_;
  hand(daemon, daemon.quorum);
}

void Bus::take_vote(BusDaemon& daemon, bool yes) {
  auto& view = daemon.quorum;
  const bool had_quorum = view.quorate || view.in_doubt;
  if (view.device_vote) view.total_votes -= view.device_votes;
  view.in_doubt = false;
  view.device_vote = yes;
  if (yes) view.total_votes += view.device_votes;
  view.quorate = view.total_votes >= view.quorum;
  if (had_quorum && !view.quorate) daemon.lost_quorum_in = daemon.ring->id;
  view.reason = view.quorate ? "enough votes" : "the arbiter has chosen the others";
}

}  // namespace relevo::sim

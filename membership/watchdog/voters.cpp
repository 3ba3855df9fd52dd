// The quorum rules for proofs; see voters.hpp.
#include "membership/watchdog/voters.hpp"

#include <algorithm>

#include "membership/watchdog/checksum.hpp"

namespace relevo::watchdog {

namespace {

/// Removes two_node, and the numbers that change without affecting a decision.
void normalize(quorum::Basis& basis) {
  basis.rule.two_node = false;
  basis.epoch = basis.version = 0;
}

std::uint64_t digest_of(const quorum::Bases& bases) {
  Writer out;
  quorum::write(out, bases);
  return checksum(out.view());
}

}  // namespace

void Voters::update(const Membership& membership, Instant now) {
  const bool same_bases = membership.bases == membership_.bases;
  const bool same_arbiter = membership.arbiter.id == membership.bases.latest().rule.device_id;
  membership_ = membership;
  if (!same_arbiter) membership_.arbiter = {};
  if (same_bases) return;
  bases_ = membership.bases;
  normalize(bases_.settled);
  for (auto& basis : bases_.open) normalize(basis);
  std::erase(bases_.open, bases_.settled);
  const auto rules = digest_of(bases_);
  if (rules != rules_) rules_since_ = now;
  rules_ = rules;
}

bool Voters::is_pair() const {
  const auto decides_alone = [this](const auto& node) { return is_quorum({node.first, arbiter_voter}); };
  return membership_.votes.size() == 2 && std::ranges::none_of(membership_.votes, decides_alone);
}

bool Voters::is_quorum(const std::set<NodeId>& voters) const {
  quorum::Presence present;
  for (const auto& [node, votes] : membership_.votes)
    if (voters.contains(node)) present.votes[node] = votes;
  if (voters.contains(arbiter_voter)) {
    present.device = bases_.latest().device;
    present.device_id = bases_.latest().rule.device_id;
  }
  return quorum::judge(bases_, present) == quorum::Verdict::satisfied;
}

bool Voters::blocks_quorum(const std::set<NodeId>& voters) const {
  // The rules can name nodes that the local cluster.conf does not list yet.
  quorum::Presence others{bases_.latest().deciders, 0, bases_.latest().rule.device_id};
  others.votes.insert(bases_.settled.deciders.begin(), bases_.settled.deciders.end());
  others.votes.insert(membership_.votes.begin(), membership_.votes.end());
  for (const auto voter : voters) others.votes.erase(voter);
  if (!voters.contains(arbiter_voter)) others.device = bases_.latest().device;
  // While a change of the rules is open, the target may know only one of them.
  const auto blocks = [&](const quorum::Basis& basis) {
    auto present = others;
    if (basis.rule.device_id != others.device_id) present = {others.votes, basis.device, basis.rule.device_id};
    return quorum::judge(basis, present) != quorum::Verdict::satisfied;
  };
  return blocks(bases_.settled) && std::ranges::all_of(bases_.open, blocks);
}

void Voters::send_to_peers(const Message& message, Output& out) const {
  const auto body = encode_packet(message);
  for (const auto& [node, votes] : membership_.votes)
    if (node != self_) out.sends.push_back({node, body});
}

}  // namespace relevo::watchdog

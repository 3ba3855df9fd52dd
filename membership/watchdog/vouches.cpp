// The vouches for the local node; see vouches.hpp.
#include "membership/watchdog/vouches.hpp"

#include <set>

namespace relevo::watchdog {

void Vouches::add(NodeId from, const Vouch& vouch) {
  auto& known = latest_[from];
  if (vouch.stamp.sent >= known.stamp.sent) known = vouch;
}

std::set<NodeId> Vouches::vouchers_since(Instant time, const Voters& voters) const {
  std::set<NodeId> vouchers{voters.self()};
  for (const auto& [node, vouch] : latest_)
    if (vouch.stamp.sent >= time && vouch.rules == voters.rules()) vouchers.insert(node);
  if (voters.membership().arbiter.vouched >= time) vouchers.insert(arbiter_voter);
  return vouchers;
}

Instant Vouches::proof(const Voters& voters) const {
  std::set<Instant> times;
  for (const auto& [node, vouch] : latest_) times.insert(vouch.stamp.sent);
  if (const auto ping = voters.membership().arbiter.vouched) times.insert(*ping);
  for (auto time = times.rbegin(); time != times.rend(); ++time)
    if (voters.is_quorum(vouchers_since(*time, voters))) return *time;
  return long_ago;
}

bool Vouches::ring_vouched_since(Instant time, const Voters& voters) const {
  auto vouchers = vouchers_since(time, voters);
  for (const auto& [node, vouch] : latest_)
    if (vouch.ring != voters.membership().ring) vouchers.erase(node);
  return voters.is_quorum(vouchers);
}

bool Vouches::withdrawal_stored_since(Instant time, const Voters& voters) const {
  auto vouchers = vouchers_since(time, voters);
  vouchers.erase(arbiter_voter);
  for (const auto& [node, vouch] : latest_)
    if (node != voters.self() && !vouch.withdrawal_stored) vouchers.erase(node);
  return voters.is_quorum(vouchers);
}

}  // namespace relevo::watchdog

// Vouching for other nodes; see voucher.hpp.
#include "membership/watchdog/voucher.hpp"

#include <algorithm>

namespace relevo::watchdog {

std::optional<Vouch> Voucher::on_request(NodeId from, const VouchRequest& request, const Voters& voters,
                                         PromiseStore& promises, Instant now) {
  auto& sender = peers_[from];
  // A delayed request could restore a promise that the sender has withdrawn since.
  const auto& last = sender.request.stamp;
  if (request.stamp.incarnation == last.incarnation && request.stamp.sent <= last.sent) return std::nullopt;
  sender.request = request;
  if (refuses(from, now) || request.rules != voters.rules()) return std::nullopt;
  sender.vouched = now;
  if (request.promise) promises.set(from, *request.promise);
  const bool withdraws = request.promise && !request.promise->covers();
  return Vouch{request.stamp, request.rules, voters.membership().ring, withdraws && promises.is_stored(from)};
}

Duration Voucher::silence(NodeId node, const Voters& voters, Instant now) const {
  // The rules are never older than this process, whose predecessor may have vouched until it ended.
  return now - std::max(peer(node).vouched, voters.rules_since());
}

const Voucher::Peer& Voucher::peer(NodeId node) const {
  const auto found = peers_.find(node);
  return found == peers_.end() ? unknown_ : found->second;
}

}  // namespace relevo::watchdog

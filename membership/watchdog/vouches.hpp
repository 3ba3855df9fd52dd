// Collects the vouches that the other nodes and the arbiter give to the local node.
#pragma once

#include <map>
#include "membership/watchdog/deadline.hpp"
#include "membership/watchdog/messages.hpp"
#include "membership/watchdog/voters.hpp"

namespace relevo::watchdog {

/// All times are those at which the requests were sent, which precede the answers.
class Vouches {
 public:
  /// Keeps the latest vouch of each node. The local node adds one for itself with each request.
  void add(NodeId from, const Vouch& vouch);

  /// Returns the latest time since which a quorum has vouched.
  [[nodiscard]] Instant proof(const Voters& voters) const;
  /// Returns whether a quorum of the current Totem ring has vouched since `time`.
  [[nodiscard]] bool ring_vouched_since(Instant time, const Voters& voters) const;
  /// Returns whether a quorum has stored a withdrawal that was sent since `time`. The arbiter stores none.
  [[nodiscard]] bool withdrawal_stored_since(Instant time, const Voters& voters) const;

 private:
  [[nodiscard]] std::set<NodeId> vouchers_since(Instant time, const Voters& voters) const;

  std::map<NodeId, Vouch> latest_;
};

}  // namespace relevo::watchdog

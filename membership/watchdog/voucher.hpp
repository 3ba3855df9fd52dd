// Vouches for the other nodes, and remembers when it last did.
#pragma once

#include <map>
#include <optional>
#include <string>
#include "membership/watchdog/deadline.hpp"
#include "membership/watchdog/messages.hpp"
#include "membership/watchdog/promise_store.hpp"
#include "membership/watchdog/voters.hpp"

namespace relevo::watchdog {

/// Safety depends only on silence() being true. A refusal merely lets the silence grow, so it may be forgotten.
class Voucher {
 public:
  /// Returns the answer, or nothing if this node does not vouch. Records the promise of a node that it vouches for.
  [[nodiscard]] std::optional<Vouch> on_request(NodeId from, const VouchRequest& request, const Voters& voters,
                                                PromiseStore& promises, Instant now);
  /// Stops vouching for `node` until the queries about it end.
  void refuse(NodeId node, Instant now) { peers_[node].refused_until = now + 5 * retry_interval; }
  [[nodiscard]] bool refuses(NodeId node, Instant now) const { return now < peer(node).refused_until; }

  /// Returns for how long this node has certainly not vouched for `node`.
  [[nodiscard]] Duration silence(NodeId node, const Voters& voters, Instant now) const;
  /// Returns the latest request of a node, or an empty one.
  [[nodiscard]] const VouchRequest& last_request(NodeId node) const { return peer(node).request; }

 private:
  struct Peer {
    VouchRequest request;
    Instant vouched = long_ago;
    Instant refused_until = long_ago;
  };
  [[nodiscard]] const Peer& peer(NodeId node) const;

  std::map<NodeId, Peer> peers_;
  Peer unknown_;
};

}  // namespace relevo::watchdog

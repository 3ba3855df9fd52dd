// The absent nodes that may have had quorum while this partition had none, or before this process started.
// Such a node may run any resource, whatever the CIB says about it. Without a fence, only the guard time covers it.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <utility>

#include "common/base/failure_grace.hpp"
#include "common/base/time.hpp"
#include "resmgr/controller/replica/replica.hpp"

namespace relevo::controller {

/// Times the wait for those nodes. Every member keeps this state, so that it is ready to become the DC.
class UnobservedNodes {
 public:
  /// Begins the wait for all absent nodes.
  void begin(const Replica& replica, Instant now);
  /// Takes the end of a doubt. A wait that began during it begins again, because the other nodes start to stop their
  /// resources only when they lose the vote.
  void on_vote(Instant now) {
    if (std::exchange(awaits_quorum_, false)) since_ = now;
  }
  /// Ends the wait for a node that has joined or has been fenced.
  void forget(NodeId node) { nodes_.erase(node); }

  /// Returns the names of the nodes whose wait has not ended.
  [[nodiscard]] std::set<std::string> waiting(const Replica& replica, const FailureGrace& grace, Instant now) const;
  /// Returns when the next wait ends.
  [[nodiscard]] std::optional<Instant> next_end(const Replica& replica, const FailureGrace& grace, Instant now) const;

 private:
  [[nodiscard]] Instant end_of(const Replica& replica, const FailureGrace& grace, NodeId node) const;

  std::set<NodeId> nodes_;
  Instant since_;
  bool awaits_quorum_ = false;
};

}  // namespace relevo::controller

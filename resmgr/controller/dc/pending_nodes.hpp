// Applies the cluster property `node-pending-timeout` to hosts that join the Totem ring without a resource manager.
#pragma once

#include <map>
#include <set>
#include <vector>

#include "resmgr/controller/replica/replica.hpp"

namespace relevo::controller {

/// The hosts that have entered the ring and have not been members since. Every node tracks them, to be ready as the DC.
///
/// A node whose resource manager was stopped while its membership daemon keeps running is not pending.
class PendingNodes {
 public:
  /// Updates the list. Must be called in every step.
  void observe(const Replica& replica, Instant now);
  /// Returns the nodes whose time has expired, once. The DC declares them lost, which gets them fenced.
  [[nodiscard]] std::vector<NodeId> take_overdue(const Replica& replica, Instant now);

 private:
  std::vector<NodeId> ring_;
  bool was_acting_ = false;  ///< a node that joins the cluster itself cannot tell which of the others are new
  std::map<NodeId, Instant> since_;
};

}  // namespace relevo::controller

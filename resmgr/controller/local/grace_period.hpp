// Decides how long this node keeps its resources after it has lost contact with the cluster.
//
// The DC waits at least as long before it fences the node or starts its resources elsewhere, so a node that returns
// within the grace period loses nothing.
#pragma once

#include <optional>
#include <vector>

#include "common/base/failure_grace.hpp"
#include "resmgr/controller/replica/replica.hpp"

namespace relevo::controller {

/// Returns whether the failure grace applies: fencing is enabled, or the administrator has set `token`.
[[nodiscard]] bool grace_applies(const FailureGrace& timers, const Replica& replica);

/// The failure grace on the side that is cut off. Leader implements the corresponding wait of the DC.
class GracePeriod {
 public:
  /// Sets the timers that the membership daemon has derived from cluster.conf.
  void configure(const FailureGrace& timers) { timers_ = timers; }
  /// Records that this process did not run from `since` until `now`. The other nodes began to count at `since`.
  void on_pause(Instant since, Instant now) { pause_ = Pause{since, now}; }
  /// Starts or ends the grace period. Must be called in every step, before the functions below.
  void observe(const Replica& replica, bool connected, bool synced, Instant now);

  /// Returns whether the node has lost quorum or its membership daemon, but may still keep its resources.
  [[nodiscard]] bool is_running(Instant now) const { return end_ && now < *end_; }
  /// Returns when the current grace period ends or ended. Returns nothing while the node is a full member.
  [[nodiscard]] std::optional<Instant> end() const { return end_; }
  /// Returns how long the node keeps its resources after a loss of contact.
  [[nodiscard]] Duration length() const { return length_; }
  /// Returns the time to add to the lease of a virtual IP, so that the address survives a tolerated pause.
  [[nodiscard]] Duration lease_extension() const { return lease_extension_; }

 private:
  struct Pause {
    Instant began, ended;
  };

  [[nodiscard]] bool lost_only_stopped_nodes(const Replica& replica) const;

  FailureGrace timers_;
  std::vector<NodeId> members_;            ///< of the last partition with quorum
  Duration length_{}, lease_extension_{};  ///< computed when this node was last a full member
  std::optional<Instant> end_;
  std::optional<Pause> pause_;
};

}  // namespace relevo::controller

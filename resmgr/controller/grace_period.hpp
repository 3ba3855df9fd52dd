// Decides how long this node keeps its resources after it has lost contact with the cluster.
//
// The DC waits at least as long before it fences the node or starts its resources elsewhere, so a node that returns
// within the grace period loses nothing.
#pragma once

#include <optional>

#include "common/base/failure_grace.hpp"
#include "resmgr/controller/replica.hpp"

namespace relevo::controller {

/// Whether a mistake about a silent node is expensive: fencing is on, or the administrator has set `token`.
[[nodiscard]] bool grace_applies(const FailureGrace& timers, const Replica& replica);

class GracePeriod {
 public:
  void configure(const FailureGrace& timers) { timers_ = timers; }
  /// This process did not run from `since` until `now`. The other nodes began to count when it stopped.
  void on_pause(Instant since, Instant now) { pause_ = Pause{since, now}; }
  /// Called in every step, before any question is asked.
  void observe(const Replica& replica, bool connected, bool synced, Instant now);

  /// The node has lost quorum or its membership daemon, and still keeps its resources.
  [[nodiscard]] bool is_running(Instant now) const { return end_ && now < *end_; }
  /// When the present grace period ends or ended. Nothing while the node is a full member.
  [[nodiscard]] std::optional<Instant> end() const { return end_; }
  /// How much longer than usual the lease of an address must last, so that it survives a tolerated pause.
  [[nodiscard]] Duration lease_extension() const { return lease_extension_; }

 private:
  struct Pause {
    Instant began, ended;
  };

  FailureGrace timers_;
  Duration length_{}, lease_extension_{};  ///< as agreed while this node was last a full member
  std::optional<Instant> end_;
  std::optional<Pause> pause_;
};

}  // namespace relevo::controller

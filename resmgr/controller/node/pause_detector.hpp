// Detects that this process did not run for a while, for example because its virtual machine was paused.
#pragma once

#include "resmgr/controller/node/turn.hpp"

namespace relevo::controller {

/// Compares the time between two steps with the expected interval.
///
/// The other nodes may have taken over this node's resources during a pause. The process therefore counts as paused,
/// and renews no lease, until the membership daemon has answered a ping.
class PauseDetector {
 public:
  /// `limit` is how late a step may be without counting as a pause.
  explicit PauseDetector(Duration limit) : limit_(limit) {}

  /// Returns whether a step at `now` reveals a pause. `interval` is the longest expected time between two steps.
  [[nodiscard]] bool is_overdue(Duration interval, Instant now) const { return now - last_step_ > interval + limit_; }
  /// Logs the pause and pings the membership daemon. Call it before record_step().
  void on_pause(Turn& turn);
  /// Records the time of the current step.
  void record_step(Instant now) { last_step_ = now; }
  /// Ends the pause, because the membership daemon has answered.
  void on_ping_answered(Turn& turn);
  /// Ends the pause, because the connection has closed and no answer will arrive.
  void on_membership_lost() { is_paused_ = is_long_ = false; }

  /// Returns whether the ping after a pause is still unanswered.
  [[nodiscard]] bool is_paused() const { return is_paused_; }
  /// Returns whether the messages that arrive now have waited so long that the cluster may have moved on.
  [[nodiscard]] bool has_stale_backlog() const { return is_long_; }
  /// Returns the time that record_step() received last.
  [[nodiscard]] Instant last_step() const { return last_step_; }

 private:
  Duration limit_;
  Instant last_step_;
  bool is_paused_ = false, is_long_ = false;
};

}  // namespace relevo::controller

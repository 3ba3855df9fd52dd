// Decides when an event, such as the exit of a process, makes the monitor of one resource run early.
#pragma once

#include <cstddef>
#include <optional>

#include "common/base/time.hpp"
#include "common/message/message.hpp"

namespace relevo::executor {

/// Merges events, limits their rate, and repeats a monitor that may have run too early to see the failure.
class MonitorTrigger {
 public:
  /// This many events are handled at once. After that, one is handled per `period`.
  static constexpr int burst = 4;
  static constexpr Duration period = std::chrono::seconds(1);
  /// The time that a service gets to finish a restart that its agent has begun.
  static constexpr Duration restart_grace = std::chrono::seconds(2);
  /// How often a triggered monitor is repeated if it finds no failure.
  static constexpr std::size_t rechecks = 3;

  /// Records an event. It stays pending until a monitor begins after it.
  void on_event(UserMessage event, Instant now);
  /// Records the beginning of a monitor. Returns the event that it checks, or an empty message.
  [[nodiscard]] UserMessage on_monitor_begin(Instant now);
  /// Records that a triggered monitor has found no failure.
  void on_monitor_passed(Instant now);
  /// Triggers nothing during the next `restart_grace`.
  void postpone(Instant now) { postponed_until_ = now + restart_grace; }
  /// Drops the pending event and the rechecks. The rate limit stays in effect.
  void clear();

  /// Returns when the monitor should run.
  [[nodiscard]] std::optional<Instant> due() const;
  /// Returns whether the monitor should run now.
  [[nodiscard]] bool is_due(Instant now) const { return due().value_or(Instant::max()) <= now; }
  /// Returns whether an event waits for its first monitor.
  [[nodiscard]] bool is_pending() const { return is_pending_; }
  /// Returns when the whole burst is available again.
  [[nodiscard]] Instant refilled_at() const { return refilled_at_; }

 private:
  UserMessage event_;
  bool is_pending_ = false;
  std::size_t rechecks_done_ = 0;
  std::optional<Instant> due_;
  Instant refilled_at_, postponed_until_;
};

}  // namespace relevo::executor

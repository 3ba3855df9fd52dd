// Collects the earliest of several future times.
#pragma once

#include <optional>
#include "common/base/time.hpp"

namespace relevo::watchdog {

/// Stands for an event that has not happened. It precedes every real time, and durations can be added to it.
inline constexpr Instant long_ago{-std::chrono::years(100)};

/// Ignores the times that have passed, because the step at `now` has already acted on them.
class Deadline {
 public:
  explicit Deadline(Instant now) : now_(now) {}
  void add(Instant time) {
    if (time > now_ && (!earliest_ || time < *earliest_)) earliest_ = time;
  }
  [[nodiscard]] std::optional<Instant> earliest() const { return earliest_; }

 private:
  Instant now_;
  std::optional<Instant> earliest_;
};

}  // namespace relevo::watchdog

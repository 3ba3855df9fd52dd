// A heartbeat timeout that excludes pauses of this process. A process that was paused must not declare its peer dead.
#pragma once

#include <algorithm>
#include <optional>

#include "common/base/time.hpp"

namespace relevo::io {

/// Call too_long() at regular intervals. A longer gap between two calls means that this process or the whole host was
/// paused, and heartbeats may still be waiting to be read. Such a gap counts as only one and a half intervals.
class Silence {
 public:
  /// `limit` is the longest silence of a healthy peer. `interval` is the time between two calls of too_long().
  Silence(Duration limit, Duration interval) : limit_(limit), interval_(interval) {}

  /// Records a heartbeat.
  void heard() { silent_ = {}; }
  /// Records a heartbeat, for callers that use too_long() only when one is overdue. Time before `now` is not counted.
  void heard(Instant now) {
    silent_ = {};
    asked_ = now;
  }
  void set_limit(Duration limit) { limit_ = limit; }
  /// Adds the time since the last call, and returns whether the silence exceeds the limit.
  [[nodiscard]] bool too_long(Instant now) {
    if (asked_) silent_ += std::min(now - *asked_, interval_ + interval_ / 2);
    asked_ = now;
    return silent_ > limit_;
  }

 private:
  Duration limit_, interval_, silent_{};
  std::optional<Instant> asked_;
};

}  // namespace relevo::io

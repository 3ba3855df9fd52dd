// A heartbeat timeout that excludes pauses of this process. A process that was paused must not declare its peer dead.
#pragma once

#include <algorithm>
#include <optional>

#include "common/base/time.hpp"

namespace relevo::io {

/// Call has_expired() at regular intervals. A longer gap between two calls means that this process or the whole host
/// was paused, and heartbeats may still be waiting to be read. Such a gap counts as only one and a half intervals.
class HeartbeatTimeout {
 public:
  /// `limit` is the longest silence of a healthy peer. `interval` is the time between two calls of has_expired().
  HeartbeatTimeout(Duration limit, Duration interval) : limit_(limit), interval_(interval) {}

  /// Records a heartbeat.
  void on_heartbeat() { elapsed_ = {}; }
  /// Records a heartbeat, for callers that use has_expired() only when one is overdue. Time before `now` is not
  /// counted.
  void on_heartbeat(Instant now) {
    elapsed_ = {};
    last_check_ = now;
  }
  void set_limit(Duration limit) { limit_ = limit; }
  /// Adds the time since the last call, and returns whether the silence exceeds the limit.
  [[nodiscard]] bool has_expired(Instant now) {
    if (last_check_) elapsed_ += std::min(now - *last_check_, interval_ + interval_ / 2);
    last_check_ = now;
    return elapsed_ > limit_;
  }

 private:
  Duration limit_, interval_, elapsed_{};
  std::optional<Instant> last_check_;
};

}  // namespace relevo::io

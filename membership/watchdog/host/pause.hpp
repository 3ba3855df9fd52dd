// Decides whether the pause of watchdog fencing in cluster.conf is in effect.
#pragma once

#include <optional>
#include <string>
#include "common/io/loop.hpp"

namespace relevo::watchdog {

/// cluster.conf keeps the end of a pause after it has passed. A clock that is set back must neither extend the pause
/// nor begin it again, so the end of the last pause is stored in a file.
class Pause {
 public:
  Pause(io::Loop& loop, std::string path);

  /// Takes `paused_until` from the configuration.
  void configure(std::optional<WallTime> until);
  /// Ends the pause if its time has passed. Returns its end while it lasts.
  std::optional<WallTime> update();

 private:
  io::Loop& loop_;
  std::string path_;
  std::optional<WallTime> until_;
  Instant deadline_;  ///< `until_` on the monotonic clock
  WallTime last_ended_;
};

}  // namespace relevo::watchdog

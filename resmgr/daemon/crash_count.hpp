// Counts the crashes of the resource manager and decides when they amount to a crash loop.
#pragma once

#include <cstdint>
#include <optional>

#include "resmgr/controller/types.hpp"

namespace relevo::resmgr {

/// A plain value, because a signal handler computes it and writes it to a file as it is.
struct CrashCount {
  /// Causes other than a signal, whose number is positive.
  static constexpr std::int32_t hang = -1, exception = -2;

  cib::Version configuration;   ///< the newest version on which a process crashed
  std::int64_t last_time = 0;   ///< seconds of CLOCK_MONOTONIC
  std::int32_t last_cause = 0;  ///< a signal, `hang` or `exception`
  std::int32_t crashes = 0;

  /// Returns the count after one more crash. Async-signal-safe.
  [[nodiscard]] CrashCount after_crash(const cib::Version& version, std::int32_t cause, std::int64_t now) const;
  /// Returns the crash loop, if there have been enough crashes.
  [[nodiscard]] std::optional<controller::CrashLoop> crash_loop() const;

 private:
  [[nodiscard]] bool is_loop() const;
};

}  // namespace relevo::resmgr

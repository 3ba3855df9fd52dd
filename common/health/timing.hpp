// The timing of a health check: its options, or else the defaults of the agent that runs it.
#pragma once

#include <chrono>
#include <cstdint>

#include "common/health/check.hpp"

namespace relevo::health {

/// The effective values of the options.
struct Timing {
  std::chrono::milliseconds interval{0}, timeout{0};
  std::uint32_t fall = 0, rise = 0;
  bool operator==(const Timing&) const = default;
};

/// Returns the timing in ocf:relevo:tracker, which runs the checks of a virtual IP on every node.
[[nodiscard]] Timing tracker_timing(const Check& check);
/// Returns the timing in ocf:relevo:healthcheck, which runs the check of a service.
[[nodiscard]] Timing service_timing(const Check& check);

/// Returns whether each monitor of a service makes one attempt, so that `fall` counts monitors.
/// Otherwise one monitor makes all attempts, one second apart.
[[nodiscard]] bool counts_monitors(const Check& check);
/// Returns the timeout for the monitor of a service's check. It exceeds the time of all attempts of one monitor.
[[nodiscard]] std::chrono::milliseconds monitor_timeout(const Check& check);
/// Returns the time that the options add to the start of a service's check.
[[nodiscard]] std::chrono::milliseconds extra_start_time(const Check& check);

}  // namespace relevo::health

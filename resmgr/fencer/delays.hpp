// The times of a fence: the delays that decide which of two nodes survives, and the wait for a watchdog.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "resmgr/scheduler/fence_devices/devices.hpp"

namespace relevo::fencer {

/// How long a power device is tried alone, before the watchdog may overlap it.
inline constexpr std::chrono::seconds first_try{3};

/// The bounds of a device's delay. The job chooses a random time between them.
struct DelayRange {
  std::chrono::milliseconds least{0}, most{0};
};

/// Returns the delay that `pcmk_delay_base` and `pcmk_delay_max` give a fence of `target`.
[[nodiscard]] DelayRange delay_range(const Parameters& parameters, const std::string& target);
/// Returns the parameter `delay`, which most agents apply themselves.
[[nodiscard]] std::chrono::milliseconds agent_delay(const Parameters& parameters);

/// Returns the device for the watchdog that may overlap the first of these levels, or null.
///
/// Only levels that cut the power may precede it. A crash dump and a storage fence keep their order.
[[nodiscard]] const Device* device_that_overlaps(const std::vector<Level>& levels);

/// What decides between two nodes that fence each other. Both nodes get the same values.
struct Race {
  /// What a node adds to its delay for each reason to lose: it has no carrier, or it cannot serve.
  /// It exceeds all other delays, so the node with fewer reasons wins. With equally many, the other delays decide.
  std::chrono::milliseconds yielding_delay{0};
  /// The delays of the first levels differ so much that the node IDs need not decide who writes to the disks first.
  bool is_decided = false;
};

/// `disk_delay` is the time that the node with the higher ID waits before it writes to the SBD disks.
[[nodiscard]] Race race_between(const cib::Document& document, const std::string& self, const std::string& peer,
                                std::chrono::seconds disk_delay, WallTime now);

/// The inputs of takeover_time() that are not in the CIB.
struct WatchdogTimes {
  Duration until_fence{};  ///< from the failure to the request of the fence
  Duration wait{};         ///< the fence wait of the target
  bool has_disks = false;
  Duration disk_delay{};  ///< as for race_between(); zero without `two_node`
};

/// Returns how long the watchdog takes to fence a failed node if none of its devices answers.
/// Returns nothing if no level uses the watchdog.
[[nodiscard]] std::optional<Duration> takeover_time(const cib::Document& document, const FenceTarget& target,
                                                    const WatchdogTimes& times, WallTime now);

}  // namespace relevo::fencer

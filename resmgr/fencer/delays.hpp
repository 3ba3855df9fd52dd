// The delays that decide which of two nodes survives when each tries to fence the other.
#pragma once

#include <chrono>
#include <string>

#include "resmgr/scheduler/fence_devices/devices.hpp"

namespace relevo::fencer {

/// The bounds of a device's delay. The job chooses a random time between them.
struct DelayRange {
  std::chrono::milliseconds least{0}, most{0};
};

/// Returns the delay that `pcmk_delay_base` and `pcmk_delay_max` give a fence of `target`.
[[nodiscard]] DelayRange delay_range(const Parameters& parameters, const std::string& target);

/// Returns what a node without a carrier adds to its delay, so that a peer that still has a network fences first.
///
/// Both nodes get the same value. If a direct cable takes both carriers, the configured delays still decide the race.
[[nodiscard]] std::chrono::milliseconds delay_without_carrier(const cib::Document& document, const std::string& self,
                                                              const std::string& peer, WallTime now);

}  // namespace relevo::fencer

// Names the schedule of trial starts and the units in which they run.
#pragma once

#include <string>
#include <string_view>

#include "resmgr/model/takeover_attribute.hpp"

namespace relevo::model {

/// The meta attribute that says how often a standby node repeats the trial start.
inline constexpr const char* trial_interval_attribute = "relevo-trial-interval";
/// The value that `relevo service` sets after a trial has passed.
inline constexpr const char* default_trial_interval = "24h";

/// How many trials a node runs at once. Each has a slot, which is a number below this one.
inline constexpr std::size_t max_overlapping_trials = 8;

/// Returns the transient unit of a slot.
[[nodiscard]] inline std::string trial_unit_of(std::size_t slot) {
  std::string name = trial_unit;
  return slot == 0 ? name : name.insert(name.rfind('.'), "-" + std::to_string(slot));
}

/// Returns whether the content of /proc/PID/cgroup belongs to a process of a trial.
[[nodiscard]] inline bool is_trial_cgroup(std::string_view cgroup) {
  for (std::size_t slot = 0; slot < max_overlapping_trials; ++slot)
    if (cgroup.find("/" + trial_unit_of(slot) + "/") != std::string_view::npos) return true;
  return false;
}

}  // namespace relevo::model

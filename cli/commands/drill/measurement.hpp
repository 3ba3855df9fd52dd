// Derives the gap of a drill from the failovers of its primitives. No I/O.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "resmgr/events/log/incidents.hpp"

namespace relevo::cli::drill {

/// What a drill has measured.
struct Measurement {
  std::string target, incident;
  events::FailoverPhases phases;
  std::optional<std::int64_t> probe_gap_ms;

  /// Returns the gap that the probe has seen, or without a probe the sum of the phases.
  [[nodiscard]] std::int64_t gap_ms() const { return probe_gap_ms.value_or(phases.total_ms()); }
};

/// Combines the failovers of a group: the gap lasts while any member is down. `failovers` must not be empty.
/// `fault_ms` is the time at which the drill caused a failure. The history has only the time of its detection.
[[nodiscard]] Measurement measure(const std::vector<events::Failover>& failovers, std::optional<std::int64_t> fault_ms);

}  // namespace relevo::cli::drill

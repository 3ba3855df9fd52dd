// Counts failures, failovers and fence attempts in successive, overlapping parts of the event history.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "resmgr/events/log/incidents.hpp"
#include "resmgr/model/duration_histogram.hpp"

namespace relevo::cli::hostd::metrics {

/// The totals since counting began.
struct EventCounts {
  struct FenceAttempts {
    std::uint64_t succeeded = 0, failed = 0;
  };
  std::map<std::string, std::uint64_t> failures;                            ///< the failed operations, by resource
  std::map<std::string, std::map<events::Cause, std::uint64_t>> failovers;  ///< by resource
  std::map<events::Cause, model::DurationHistogram> failover_durations;
  std::map<std::string, FenceAttempts> fence_attempts;  ///< by target
};

/// Counts each event once, and never lowers a count when the history is truncated.
class EventCounters {
 public:
  /// Ignores the events before `since`. Prometheus expects a counter to restart at 0, and would take them for new ones.
  explicit EventCounters(WallTime since) : since_(since) {}

  /// Counts the events that the previous call did not contain. See events::analyze_history() for `detection_delay`.
  void update(const std::vector<events::Entry>& history, Duration detection_delay);
  [[nodiscard]] const EventCounts& counts() const { return counts_; }

 private:
  WallTime since_;
  std::set<std::pair<WallTime, std::string>> counted_;  ///< the time and identity of the counted events
  EventCounts counts_;
};

}  // namespace relevo::cli::hostd::metrics

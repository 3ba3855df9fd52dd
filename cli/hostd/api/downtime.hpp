// Estimates for the web UI how long a move or a failover interrupts a resource. Pure.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "cli/hostd/api/moves.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::cli::hostd::api {

/// Estimates the downtime of resources. Uses the last measured move or failover of the resource. Without one, uses the
/// duration of its last successful start and stop on any node.
class DowntimeEstimator {
 public:
  /// `detection_delay` is the time that a failover waits after a node fails, excluding the guard time. See also
  /// moves_in().
  DowntimeEstimator(const cib::Document& document, const std::vector<Move>& moves, Duration detection_delay);
  /// Returns the estimate for a planned move, or 0 if it is unknown. With `is_failure`, returns the estimate for a node
  /// failure, which includes the detection time.
  [[nodiscard]] std::int64_t ms(const std::string& resource, bool is_failure) const;

 private:
  struct LastOperation {
    std::int64_t at = -1, ms = 0;
  };
  struct Timings {
    LastOperation start, stop;
    std::int64_t move_ms = 0, failover_ms = 0;
  };
  std::map<std::string, Timings> timings_;
  std::int64_t wait_ms_;  ///< the time from a node failure until its resources may start elsewhere
};

}  // namespace relevo::cli::hostd::api

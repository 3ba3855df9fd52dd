// Predicts failovers for the web UI: where each resource would run if its node failed, and the expected downtime. Pure.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "cli/hostd/api/moves.hpp"
#include "common/base/local_time.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::cli::hostd::api {

/// The predicted failover of one resource.
struct FailoverTarget {
  std::string resource;  ///< the ID in the operation history, which the instances of a clone share
  std::string node;      ///< the node that is assumed to fail
  std::string to;        ///< the failover target; empty if the resource would not run anywhere
  bool operator==(const FailoverTarget&) const = default;
};

/// Simulates the failure of each node that runs a resource. Covers resources that run on exactly one node, and promoted
/// instances.
[[nodiscard]] std::vector<FailoverTarget> forecast(const cib::Document& document, LocalTime now);

/// Runs the scheduler on the current state, and returns the target node of each resource that will start or move.
[[nodiscard]] std::map<std::string, std::string> planned_moves(const cib::Document& document, LocalTime now);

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

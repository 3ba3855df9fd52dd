// Collects the run times of local agent operations for the metrics. The CIB cannot provide them, because it records a
// recurring monitor only when its result changes.
#pragma once

#include <map>
#include <string>
#include <utility>

#include <nlohmann/json_fwd.hpp>

#include "resmgr/executor/operation.hpp"
#include "resmgr/model/duration_histogram.hpp"

namespace relevo::resmgr {

class OperationStatistics {
 public:
  /// A run counts as recent for at least one and at most two of these periods.
  static constexpr Duration period = std::chrono::minutes(30);

  /// Records a run that has just ended.
  void add(const executor::Operation& operation, Instant started, Instant now);
  /// Returns the reply to the request `statistics`, with the members `durations` and `timeout_ratios`.
  [[nodiscard]] nlohmann::json to_json(Instant now);

 private:
  using Key = std::pair<std::string, std::string>;
  /// Starts a new period if one is due. That also forgets deleted resources.
  void advance(Instant now);

  std::map<Key, model::DurationHistogram> durations_;  ///< by agent and action
  std::map<Key, double> ratios_, previous_ratios_;     ///< the highest of a period, by resource and action
  std::int64_t period_number_ = 0;
};

}  // namespace relevo::resmgr

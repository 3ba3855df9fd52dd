// Keeps the recent round-trip times of the cluster links, for the latency chart of the web UI. Pure.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include <nlohmann/json_fwd.hpp>

#include "common/base/time.hpp"

namespace relevo::cli::hostd::api {

/// Holds at most one sample per second and link, for one hour.
class LatencyHistory {
 public:
  /// Adds a sample for each link in `report`, the status report of the membership daemon. Ignores other values.
  void record(const nlohmann::json& report, WallTime now);
  /// Returns the body of `GET latency`.
  [[nodiscard]] nlohmann::json to_json(WallTime now) const;

 private:
  struct Link {
    std::string address;
    /// The round-trip time in microseconds by Unix time. A sample has no value if the link was down.
    std::map<std::int64_t, std::optional<std::int64_t>> samples;
  };
  std::map<std::pair<std::string, std::int64_t>, Link> links_;  ///< by peer and link number
};

}  // namespace relevo::cli::hostd::api

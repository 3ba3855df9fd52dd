// Keeps the recent round-trip times of the cluster links, for the latency chart of the web UI. Pure.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include <nlohmann/json.hpp>

#include "common/base/time.hpp"

namespace relevo::cli::hostd::api {

/// Holds at most one sample per second and link, for one hour.
class LatencyHistory {
 public:
  /// Adds a sample for each link in `report`, the output of `relevo membership links --json`. Ignores other text.
  void record(std::string_view report, WallTime now);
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

// Reads the option `logging { format }`.
#pragma once

#include "common/config/cluster_config.hpp"
#include "common/config/raw_values.hpp"

namespace relevo::config {

/// Returns whether the cluster daemons write their logs as JSON.
[[nodiscard]] inline bool logs_as_json(const ClusterConfig& config) {
  return word_of(config, "logging.format") == "json";
}

}  // namespace relevo::config

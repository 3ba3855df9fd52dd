// The fencing section of cluster.conf.
#pragma once

#include <optional>

#include "common/base/time.hpp"
#include "common/config/cluster_config.hpp"

namespace relevo::config {

/// The cluster-wide settings of watchdog fencing. The settings of each node are in its SBD configuration file.
struct FencingConfig {
  bool watchdog = false;
  std::optional<WallTime> paused_until{};  ///< may be in the past
};
[[nodiscard]] FencingConfig fencing_of(const ClusterConfig& config);

}  // namespace relevo::config

// Derives the quorum options from cluster.conf, for the membership daemon and for forecasts.
#pragma once

#include <cstdint>

#include "common/config/cluster_config.hpp"
#include "membership/quorum/options.hpp"

namespace relevo::quorum {

/// Returns the options as they are written. See effective().
[[nodiscard]] Options options_from(const config::ClusterConfig& c);
/// Identifies an arbiter by its address and port.
[[nodiscard]] std::uint64_t device_id(const config::DeviceConfig& device);

}  // namespace relevo::quorum

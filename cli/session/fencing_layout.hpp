// Checks that the nodes and quorum options of a cluster are suitable for watchdog fencing.
#pragma once

#include <cstddef>
#include <string>

#include "cli/session/config_change.hpp"
#include "common/base/result.hpp"
#include "common/config/cluster_config.hpp"

namespace relevo::cli::session {

/// Refuses what the daemon refuses, and also two nodes without a disk or tie-breaker, which could never fail over.
Status check_fencing_layout(const config::ClusterConfig& config, std::size_t disks);

/// Refuses an invalid text for cluster.conf, and one that would make a suitable layout unsuitable while watchdog
/// fencing is enabled.
Status check_fencing_change(const ConfigFile& file, const std::string& text);

}  // namespace relevo::cli::session

// Reads the votes and timers that the safety warnings need from this node's cluster.conf.
#pragma once

#include <optional>

#include "common/config/cluster_config.hpp"
#include "common/io/root.hpp"
#include "resmgr/explain/verify_safety.hpp"

namespace relevo::status {

/// Returns the path of cluster.conf, or that of corosync.conf if there is none.
[[nodiscard]] std::string cluster_config_path(const io::Root& root);
/// Reads cluster.conf, or else corosync.conf.
Result<config::ClusterConfig> read_cluster_config(const io::Root& root);
/// Returns nothing if the file is missing or invalid.
[[nodiscard]] std::optional<explain::MembershipSettings> read_membership_settings(const io::Root& root);

}  // namespace relevo::status

// Decides whether SBD settings are safe for a cluster. These functions perform no I/O.
#pragma once

#include <string>
#include <vector>

#include "cli/admin/sbd/node_report.hpp"
#include "common/config/cluster_config.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::cli::sbd_admin {

/// Checks the reports against each other, the quorum options and the cluster properties. An error has one line for each
/// problem. Requires at least one report.
Status check_settings(const config::ClusterConfig& config, const cib::Document& cib, const NodeReports& reports);
/// Returns the risks of settings that check_settings() has accepted.
[[nodiscard]] std::vector<UserMessage> warnings_about(const config::ClusterConfig& config, const cib::Document& cib,
                                                      const NodeReports& reports);

/// The IDs of the fence devices in a CIB.
struct FenceDevices {
  std::vector<std::string> disk;      ///< fence_sbd and external/sbd
  std::vector<std::string> watchdog;  ///< fence_watchdog
  std::vector<std::string> other;     ///< the enabled devices that can fence a node without SBD
};
[[nodiscard]] FenceDevices fence_devices(const cib::Document& cib);

}  // namespace relevo::cli::sbd_admin

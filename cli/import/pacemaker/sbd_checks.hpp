// The migration checks for a cluster that uses SBD. These functions perform no I/O.
#pragma once

#include <string>

#include "cli/admin/sbd/node_report.hpp"
#include "cli/import/pacemaker/checks.hpp"

namespace relevo::cli::migrate {

/// Returns whether the cluster relies on SBD. The answer comes from the CIB, so it is the same on all nodes.
[[nodiscard]] bool uses_sbd(const cib::Document& cib);

/// Checks that Relevo can use the SBD settings, the watchdog and the disks of one node.
[[nodiscard]] Findings check_sbd(const config::ClusterConfig& config, const cib::Document& cib, const std::string& node,
                                 const sbd_admin::NodeReport& report);
/// Checks that Pacemaker can fence with SBD after a rollback. Unlike Relevo, it needs the sbd service and explicit
/// settings.
[[nodiscard]] Findings check_sbd_rollback(const cib::Document& cib, const sbd_admin::NodeReport& report,
                                          bool is_service_enabled);

}  // namespace relevo::cli::migrate

// Enables, changes and disables watchdog fencing in an existing cluster, on all nodes or on none.
#pragma once

#include <string>
#include <vector>

#include "cli/admin/sbd/cluster.hpp"
#include "cli/admin/sbd/node_report.hpp"

namespace relevo::cli::sbd_admin {

/// Checks the changes on all nodes, and changes nothing. The cluster must be running on all nodes or on none.
Result<NodeReports> check_changes(const Cluster& cluster, const NodeChanges& changes,
                                  Inspection level = Inspection::probe);
/// Checks and writes the changes, and enables watchdog fencing. In a running cluster, it waits until every node uses
/// the settings, and otherwise restores the previous ones.
Result<NodeReports> activate_changes(const Cluster& cluster, const NodeChanges& changes,
                                     Inspection level = Inspection::probe);

/// Runs activate_changes(), and prints the result.
Status apply_changes(const Cluster& cluster, const NodeChanges& changes, Inspection level = Inspection::probe);

/// Enables watchdog fencing with the arguments of parse_settings(). `probes` allows it to start each watchdog briefly.
Status enable(const io::Root& root, const std::vector<std::string>& words, bool probes);

/// Disables watchdog fencing without the checks of disable(), and prints nothing.
Status disable_everywhere(const Cluster& cluster);

/// What disable() may do instead of failing.
struct DisableOptions {
  bool allows_no_fencing = false;  ///< leave the cluster without a fence device
  bool deletes_devices = false;    ///< delete the fence devices that need SBD, which requires a running cluster
};
/// Disables watchdog fencing. The SBD files stay, and have no effect.
Status disable(const io::Root& root, const DisableOptions& options);

}  // namespace relevo::cli::sbd_admin

// Prints the state and the settings of watchdog fencing.
#pragma once

#include "cli/admin/sbd/cluster.hpp"
#include "cli/admin/sbd/node_report.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::cli::sbd_admin {

/// Prints how each node is fenced. Errors: not_connected, if the cluster is not running on this node.
Status print_fencing(const io::Root& root, bool as_json);
/// Prints the table of print_fencing(), and the end of a pause. Requires a running cluster.
void print_node_table(const Cluster& cluster, const cib::Document& cib);
/// Prints the watchdog timeout and the takeover time of a cluster that has not started yet.
void print_expected_timing(const config::ClusterConfig& config, const NodeReports& reports);

/// Prints the slots or the header of each configured device. A device that fails gives a warning.
Status print_slots(const io::Root& root);
Status print_headers(const io::Root& root);

}  // namespace relevo::cli::sbd_admin

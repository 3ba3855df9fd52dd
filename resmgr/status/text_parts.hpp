// The sections of crm_mon's text output. Each put_*() function appends one section to `out`. Internal to resmgr/status.
#pragma once

#include <string>

#include "resmgr/status/text.hpp"

namespace relevo::status {

/// Returns all lines of the output.
[[nodiscard]] StatusLines status_lines(const ClusterView& cluster, const TextOptions& options);

/// Returns a line such as `Node n1: standby`. `detail` (--show-detail) adds the ID and the feature set.
[[nodiscard]] StatusLine node_item(const ClusterView& cluster, const NodeLine& node, bool detail);

/// Appends the node list with the resources of each node, for --group-by-node.
void put_resources_by_node(StatusLines& out, const ClusterView& cluster, const TextOptions& options);
/// Appends "Full List of Resources", "Active Resources" or "Inactive Resources".
void put_resource_list(StatusLines& out, const ClusterView& cluster, const TextOptions& options);

/// Appends "Node Attributes".
void put_attribute_text(StatusLines& out, const ClusterView& cluster, bool detail);
/// Appends "Migration Summary".
void put_fail_counts_text(StatusLines& out, const ClusterView& cluster, bool detail);
/// Appends "Operations". `timing` adds the times and the exit code of each operation.
void put_operations_text(StatusLines& out, const ClusterView& cluster, bool timing, bool detail);
/// Appends "Failed Resource Actions", if there are any.
void put_failed_text(StatusLines& out, const ClusterView& cluster, bool detail);
/// Appends the sections for failed, pending and successful fencing actions. Empty sections are omitted.
void put_fences_text(StatusLines& out, const ClusterView& cluster, const TextOptions& options);
/// Appends "Tickets", if there are any.
void put_tickets_text(StatusLines& out, const ClusterView& cluster);
/// Appends "Negative Location Constraints" with the bans whose ID starts with `prefix`, if there are any.
void put_bans_text(StatusLines& out, const ClusterView& cluster, const std::string& prefix, bool detail);

}  // namespace relevo::status

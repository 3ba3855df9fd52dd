// The sections of crm_mon's text output. Each put_*() function appends one section to `out`. Internal to resmgr/status.
#pragma once

#include <string>

#include "resmgr/status/text.hpp"

namespace relevo::status {

/// Returns the node's state, such as `standby` or `OFFLINE`, or an empty string if it is simply online.
[[nodiscard]] std::string node_state(const NodeLine& node);
/// Returns the node's name. With `detail` (--show-detail), the ID is appended, as in `n1 (1)`.
[[nodiscard]] std::string node_title(const ClusterView& cluster, const std::string& node, bool detail);

/// Appends the node list with the resources of each node, for --group-by-node.
void put_resources_by_node(std::string& out, const ClusterView& cluster, const TextOptions& options);
/// Appends "Full List of Resources" or "Active Resources".
void put_resource_list(std::string& out, const ClusterView& cluster, const TextOptions& options);

/// Appends "Node Attributes".
void put_attribute_text(std::string& out, const ClusterView& cluster);
/// Appends "Migration Summary".
void put_fail_counts_text(std::string& out, const ClusterView& cluster);
/// Appends "Operations". `timing` adds the times and the exit code of each operation.
void put_operations_text(std::string& out, const ClusterView& cluster, bool timing);
/// Appends "Failed Resource Actions", if there are any.
void put_failed_text(std::string& out, const ClusterView& cluster, bool detail);
/// Appends the sections for failed, pending and successful fencing actions. Empty sections are omitted.
void put_fences_text(std::string& out, const ClusterView& cluster, const TextOptions& options);
/// Appends "Tickets", if there are any.
void put_tickets_text(std::string& out, const ClusterView& cluster);
/// Appends "Negative Location Constraints" with the bans whose ID starts with `prefix`, if there are any.
void put_bans_text(std::string& out, const ClusterView& cluster, const std::string& prefix);

}  // namespace relevo::status

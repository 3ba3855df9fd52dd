// The data model of the `relevo mon` dashboard: overall health, nodes, resources and recent events.
// It performs no I/O, so the same input always gives the same board.
#pragma once

#include <string>
#include <vector>

#include "resmgr/events/log/event_log.hpp"
#include "resmgr/status/cluster_view.hpp"

namespace relevo::status {

/// The display style of a row. `good`, `warning` and `bad` mean healthy, warning and error.
enum class RowStyle { plain, good, warning, bad, heading };

struct NodeRow {
  std::string name;  ///< the display name, without the domain if all nodes share it
  std::string full_name, state;
  std::size_t running = 0;  ///< the number of resources that run on the node
  RowStyle row_style = RowStyle::plain;
};

struct ResourceRow {
  std::string id, node, state;
  std::int64_t since = 0;  ///< the Unix time of the last start or promotion; 0 if unknown
  UserMessage detail;      ///< a failure, or else the IP address, or else the agent type
  RowStyle row_style = RowStyle::plain;
};

struct EventRow {
  std::int64_t at = 0;  ///< Unix time
  std::string text;
};

/// The content of the dashboard. Nodes and resources are sorted by severity: errors, then warnings, then the rest.
struct Dashboard {
  std::string cluster, state;  ///< state: OK, MAINTENANCE, DEGRADED, TROUBLE or NO QUORUM
  RowStyle row_style = RowStyle::good;
  std::size_t online = 0;                 ///< the number of online nodes
  bool quorate = false, fencing = false;  ///< fencing: enabled, and a fence device exists
  std::vector<NodeRow> nodes;
  std::vector<ResourceRow> resources;
  std::vector<EventRow> events;  ///< oldest first
};

/// Builds the dashboard from the cluster status, the CIB and the last 50 entries of the event history `entries`.
[[nodiscard]] Dashboard make_dashboard(const ClusterView& cluster, const cib::Document& document,
                                       const std::vector<events::Entry>& entries);

}  // namespace relevo::status

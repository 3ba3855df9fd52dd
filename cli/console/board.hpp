// The data model of the `relevo mon` dashboard: overall health, nodes, resources and recent events.
// It performs no I/O, so the same input always gives the same board.
#pragma once

#include <string>
#include <vector>

#include "cli/view/cluster_view.hpp"
#include "resmgr/journal/journal.hpp"

namespace relevo::cli::console {

/// The display style of a row. `good`, `doubtful` and `bad` mean healthy, warning and error.
enum class Tone { plain, good, doubtful, bad, heading };

struct NodeRow {
  std::string name;  ///< the display name, without the domain if all nodes share it
  std::string full_name, state;
  std::size_t running = 0;  ///< the number of resources that run on the node
  Tone tone = Tone::plain;
};

struct ResourceRow {
  std::string id, node, state;
  std::int64_t since = 0;  ///< the Unix time of the last start or promotion; 0 if unknown
  std::string what;        ///< a failure, or else the IP address, or else the agent type
  Tone tone = Tone::plain;
};

struct EventRow {
  std::int64_t at = 0;  ///< Unix time
  std::string text;
};

/// The content of the dashboard. Nodes and resources are sorted by severity: errors, then warnings, then the rest.
struct Board {
  std::string cluster, state;  ///< state: OK, MAINTENANCE, DEGRADED, TROUBLE or NO QUORUM
  Tone tone = Tone::good;
  std::size_t online = 0;                 ///< the number of online nodes
  bool quorate = false, fencing = false;  ///< fencing: enabled, and a fence device exists
  std::vector<NodeRow> nodes;
  std::vector<ResourceRow> resources;
  std::vector<EventRow> events;  ///< oldest first
};

/// Builds the dashboard from the cluster status, the CIB and the last 50 entries of the event history `past`.
[[nodiscard]] Board make_board(const view::ClusterView& cluster, const cib::Document& document,
                               const std::vector<journal::Entry>& past);

}  // namespace relevo::cli::console

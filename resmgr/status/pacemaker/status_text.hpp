// Renders the text sections that crm_mon and crm_simulate have in common, and the complete status of crm_simulate.
// The formats follow the output of version 2.1.5 and the expected texts in Pacemaker's public regression data.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "resmgr/status/pacemaker/cluster_status.hpp"
#include "resmgr/status/pacemaker/status_line.hpp"

namespace relevo::status::pacemaker {

/// Selects the node list for which a state is worded.
enum class NodeListForm : std::uint8_t {
  /// The default list of crm_mon and crm_simulate.
  summary,
  /// The list of crm_mon with --show-detail or --group-by-node. It does not show why a node is unclean or in standby.
  per_node,
};

/// The displayed state of a node, such as `online` or `UNCLEAN (offline)`.
struct NodeState {
  std::string_view text;
  LineStyle style = LineStyle::plain;
  bool can_be_summarized = false;  ///< The node is simply online or offline.
};

/// Returns the displayed state of a node.
[[nodiscard]] NodeState node_state(const NodeLine& node, NodeListForm form);

/// Returns whether the text output lists this node attribute. Attributes that the node state reflects are omitted.
[[nodiscard]] bool is_listed_attribute(std::string_view name, OutputFormat format);

/// Returns the name of a node. `detail` (--show-detail) adds its host or ID, as in `guest@n1` and `n1 (1)`.
[[nodiscard]] std::string node_title(const ClusterStatus& status, const std::string& name, bool detail);

// The following functions return the items of one section, without its title. `depth` is their nesting level.

/// Returns the node list. Nodes that are simply online or offline are summarized, as in `Online: [ n1 n2 ]`.
[[nodiscard]] StatusLines node_items(const ClusterStatus& status, std::size_t depth);
/// Returns the attributes of each node. crm_simulate omits offline nodes.
[[nodiscard]] StatusLines attribute_items(const ClusterStatus& status, std::size_t depth, OutputFormat format,
                                          bool detail = false);
/// Returns the fail counts, grouped by node. The times of the failures are omitted if `format_date` is null.
[[nodiscard]] StatusLines fail_count_items(const std::vector<FailLine>& counts, std::size_t depth,
                                           DateFormatter format_date);

/// Returns ` last-failure='DATE'`, or an empty string if `seconds` is 0 or `format_date` is null.
[[nodiscard]] std::string last_failure_text(std::int64_t seconds, DateFormatter format_date);

/// The optional sections of crm_simulate's status.
struct StatusOptions {
  bool attributes = false;  ///< -A
  bool failcounts = false;  ///< -c
};

/// Returns crm_simulate's text below a heading such as `Current cluster status:`. Each line ends with a newline.
[[nodiscard]] std::string status_text(const ClusterStatus& status, const StatusOptions& options = {});

}  // namespace relevo::status::pacemaker

// Lists the nodes by state, for `pcs status nodes` and `crm node status`.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "cli/session/cib_source.hpp"

namespace relevo::cli::node_admin {

/// The lists that print_node_status() can show.
enum class NodeView : std::uint8_t {
  pacemaker,  ///< the states in the CIB
  corosync,   ///< the membership; needs a running cluster
  both,
  config,  ///< only the names of the configured nodes
};

/// Returns the view named `corosync`, `both` or `config`. An empty name means NodeView::pacemaker.
[[nodiscard]] std::optional<NodeView> node_view_named(std::string_view name);
/// Prints the nodes.
Status print_node_status(const session::CibSource& source, NodeView view);

}  // namespace relevo::cli::node_admin

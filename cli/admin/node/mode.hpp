// Puts nodes into standby or maintenance mode and back, for `pcs node` and `crm node`.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "cli/admin/cib/edit_options.hpp"

namespace relevo::cli::node_admin {

/// The modes that an administrator can set for a node.
enum class NodeMode : std::uint8_t { standby, maintenance };

/// Selects nodes. The default is the local node.
struct NodeSelection {
  std::vector<std::string> names{};
  bool all = false;  ///< cannot be combined with `names`
};

/// Turns a mode on or off. Errors: invalid, if no node is selected for a CIB file; those of cib_admin::run_edit().
Status set_mode(const cib_admin::EditOptions& options, const NodeSelection& nodes, NodeMode mode, bool on);

}  // namespace relevo::cli::node_admin

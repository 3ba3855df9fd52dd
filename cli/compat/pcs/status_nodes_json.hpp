// Prints the result of `status nodes --json`.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "cli/admin/node/node_status.hpp"

namespace relevo::cli::pcs {

/// Prints the nodes as the list `nodes` of `status --json`. The other views print an object with the lists `corosync`
/// and `pacemaker`, or with one of them.
///
/// `corosync_names` are the nodes of the file that `--corosync_conf` names. Only NodeView::config uses them.
Status print_nodes_json(const session::CibSource& source, node_admin::NodeView view,
                        const std::optional<std::vector<std::string>>& corosync_names = std::nullopt);

}  // namespace relevo::cli::pcs

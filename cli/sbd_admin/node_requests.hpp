// Inspects and changes the SBD settings of several nodes through relevo-hostd.
//
// On each node, the privileged helper passes the request to `relevo fencing node-request`. A disk that hangs therefore
// blocks only that process.
#pragma once

#include <functional>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>

#include "cli/sbd_admin/node_files.hpp"
#include "cli/sbd_admin/node_report.hpp"

namespace relevo::cli::sbd_admin {

/// Sends each node its member of `requests`, and returns the answers by node name.
Result<std::map<std::string, Result<nlohmann::json>>> ask_nodes(const io::Root& root, const nlohmann::json& requests);

/// Runs inspect_local_node() on each node. The report of an unreachable node has only a problem.
Result<NodeReports> inspect_nodes(const io::Root& root, const NodeChanges& changes, Inspection level);

/// The changes to the files of several nodes, by node name.
using FileChanges = std::map<std::string, FileChange>;
/// Combines the changed variables with what the nodes need in order to keep their watchdogs after a reboot.
[[nodiscard]] FileChanges file_changes(const NodeChanges& changes, const NodeReports& reports);

/// Changes the files on all nodes, and then calls `activate`. If a node or `activate` fails, it restores the files.
/// After a timeout or a setup that some hosts have yet to complete, the new files stay, because they may be in use.
Status change_nodes(const io::Root& root, const FileChanges& changes, const std::function<Status()>& activate);

/// Performs one request on this node, and returns the answer. Both are JSON.
Result<std::string> serve_node_request(const io::Root& root, std::string_view text);

}  // namespace relevo::cli::sbd_admin

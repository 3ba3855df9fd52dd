// Inspects and changes the SBD settings of several nodes through relevo-hostd.
//
// On each node, a child process of the helper performs the request. A disk that hangs therefore blocks only that
// process.
#pragma once

#include <functional>
#include <map>
#include <string>

#include "cli/admin/sbd/node_files.hpp"
#include "cli/admin/sbd/node_report.hpp"
#include "cli/hostd/protocol/handlers.hpp"

namespace relevo::cli::sbd_admin {

/// Runs inspect_local_node() on each node. The report of an unreachable node has only a problem.
Result<NodeReports> inspect_nodes(const io::Root& root, const NodeChanges& changes, Inspection level);

/// The changes to the files of several nodes, by node name.
using FileChanges = std::map<std::string, FileChange>;
/// Combines the changed variables with what the nodes need in order to keep their watchdogs after a reboot.
[[nodiscard]] FileChanges file_changes(const NodeChanges& changes, const NodeReports& reports);

/// Changes the files on all nodes, and then calls `activate`. If a node or `activate` fails, it restores the files.
/// After a timeout or a setup that some hosts have yet to complete, the new files stay, because they may be in use.
Status change_nodes(const io::Root& root, const FileChanges& changes, const std::function<Status()>& activate);

/// Adds the handlers that perform these requests on this node.
void add_handlers(hostd::Handlers& handlers, const io::Root& root);

}  // namespace relevo::cli::sbd_admin

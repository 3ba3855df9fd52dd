// Installs and deletes the credentials and the CA certificate of the witness on the nodes.
#pragma once

#include <functional>

#include "cli/admin/witness/requests.hpp"

namespace relevo::cli::witness_admin {

/// Returns a request with the content of the files that this node uses.
[[nodiscard]] NodeRequest read_local_files(const io::Root& root);

/// Installs the files of `request`, and calls `then` if it is set. After a failure, it restores the previous files.
Status install_files(const io::Root& root, const hostd::Strings& nodes, NodeRequest request,
                     const std::function<Status()>& then = {});
/// Deletes the files on the nodes that are online, and prints a warning for each node that may still have them.
void delete_files(const io::Root& root, const hostd::Strings& nodes);

/// Performs the step `install`, `restore` or `commit` on this node.
Status change_local_files(const io::Root& root, const NodeRequest& request);

}  // namespace relevo::cli::witness_admin

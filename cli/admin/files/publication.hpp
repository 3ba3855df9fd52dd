// Publishes this node's revisions for the status. These functions need root.
#pragma once

#include <string>

#include "common/base/result.hpp"

namespace relevo::cli::files {

/// Installs or removes the guard of certbot, and publishes the reports of all services if they have changed.
/// Errors: try_again and not_connected, while the node cannot publish.
Status refresh_node();
/// Records whether the last installation of a revision failed. A conflict does not count as a failure.
void note_result(const std::string& service, const Status& result);
/// Raises the alert about a renewed certificate that was not deployed. It ends when all nodes have the same files.
void raise_renewal_alert(const std::string& node, const std::string& service);

}  // namespace relevo::cli::files

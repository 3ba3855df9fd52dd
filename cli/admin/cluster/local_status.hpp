// Shows the daemons, the membership and the quorum of this node, for `relevo cluster status` and `crm cluster status`.
#pragma once

#include "common/io/root.hpp"

namespace relevo::cli::cluster_admin {

/// Prints the status as text or JSON. Returns exit_not_running if the membership daemon does not answer, and else 0.
int print_local_status(const io::Root& root, bool as_json);

}  // namespace relevo::cli::cluster_admin

// `pcs cluster uidgid`: the users and groups that may use the membership socket of this node.
#pragma once

#include "cli/compat/pcs/arguments.hpp"

namespace relevo::cli::pcs {

/// Lists, adds or deletes entries. The membership daemon reads them when it starts or reloads its configuration.
Status cluster_uidgid_command(Arguments arguments);

}  // namespace relevo::cli::pcs

// The `pcs qdevice` commands that playbooks run even for a cluster without a quorum device.
#pragma once

#include "cli/compat/pcs/arguments.hpp"

namespace relevo::cli::pcs {

/// Runs `destroy net` and `net-client destroy`, which succeed if there is nothing to destroy. Refuses all other
/// commands.
Status qdevice_command(const Arguments& arguments);

}  // namespace relevo::cli::pcs

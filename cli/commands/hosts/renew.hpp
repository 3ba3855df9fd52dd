// `relevo cluster renew`: restarts the cluster daemons after an upgrade, without stopping any resource.
#pragma once

#include "cli/support/commands.hpp"

namespace relevo::cli::hosts {

/// Returns the command `relevo cluster renew`.
[[nodiscard]] Command renew_command();

}  // namespace relevo::cli::hosts

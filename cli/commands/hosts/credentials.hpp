// The commands for credentials other than the administrator's password: join tokens for hosts, login tokens for pcs
// clients, and the web certificate.
#pragma once

#include "cli/support/commands.hpp"

namespace relevo::cli::hosts {

/// Returns `invite`, `join`, `certificate` and `tokens` of `relevo host`.
[[nodiscard]] CommandTable credential_commands();

}  // namespace relevo::cli::hosts

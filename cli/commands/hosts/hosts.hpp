// The commands that act on several hosts: `pcs host`, `pcs pcsd`, and `pcs cluster` commands such as setup.
// relevo-hostd performs the operations.
#pragma once

#include "cli/support/commands.hpp"

namespace relevo::cli::hosts {

/// Returns the subcommands of `pcs cluster` that this module implements: setup, node, link, auth and renew.
[[nodiscard]] CommandTable cluster_commands();

/// Returns the subcommands of `relevo host`.
[[nodiscard]] CommandTable host_commands();
/// Returns the subcommands of `relevo pcsd`.
[[nodiscard]] CommandTable pcsd_commands();

}  // namespace relevo::cli::hosts

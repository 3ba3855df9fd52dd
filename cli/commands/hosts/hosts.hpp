// The commands that act on several hosts: `pcs host`, `pcs pcsd`, and `pcs cluster` commands such as setup.
// relevo-hostd performs the operations.
#pragma once

#include <string>
#include <vector>

#include "cli/support/commands.hpp"

namespace relevo::cli::hosts {

/// Runs `pcs host` with the arguments that follow it: auth, deauth, invite, join, certificate or tokens.
int host_main(const std::vector<std::string>& args);

/// Returns the subcommands of `pcs cluster` that this module implements: setup, node, link, auth and renew.
[[nodiscard]] CommandTable cluster_commands();

/// Runs `pcs pcsd` with the arguments that follow it: status, certkey, deauth or sync-certificates.
int pcsd_main(const std::vector<std::string>& args);

}  // namespace relevo::cli::hosts

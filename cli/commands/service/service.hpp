// The command `relevo service`, which makes a systemd unit highly available behind a virtual IP.
#pragma once

#include "cli/hostd/protocol/handlers.hpp"
#include "cli/support/commands.hpp"

namespace relevo::cli::service_command {

/// Adds the handlers of the operations that this command needs on each host.
void add_handlers(hostd::Handlers& handlers);

/// Returns the subcommands of `relevo service`.
[[nodiscard]] CommandTable commands();

}  // namespace relevo::cli::service_command

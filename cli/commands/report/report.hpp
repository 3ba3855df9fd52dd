// The part of `relevo report` that runs on each host. cli/diagnosis/report has the command.
#pragma once

#include "cli/hostd/protocol/handlers.hpp"
#include "cli/support/commands.hpp"

namespace relevo::cli::report_command {

/// Adds the handlers of the operations that this command needs on each host.
void add_handlers(hostd::Handlers& handlers);

/// Returns the hidden command `relevo report-node`, which the helper of release 0.3.0 runs instead of those operations.
[[nodiscard]] Command node_command();

}  // namespace relevo::cli::report_command

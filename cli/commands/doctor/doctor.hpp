// The command `relevo doctor`.
#pragma once

#include "cli/hostd/protocol/handlers.hpp"
#include "cli/support/commands.hpp"

namespace relevo::cli::doctor {

/// Adds the handlers of the operations that this command needs on each host.
void add_handlers(hostd::Handlers& handlers);

/// Returns the command `relevo doctor`.
[[nodiscard]] Command command();

}  // namespace relevo::cli::doctor

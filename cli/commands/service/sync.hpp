// `relevo service sync`, and the parts of it that units and relevo-hostd run.
#pragma once

#include "cli/hostd/protocol/handlers.hpp"
#include "cli/support/commands.hpp"

namespace relevo::cli::service_command {

/// Returns the subcommand `sync`.
[[nodiscard]] Command sync_command();
/// Returns the hidden command that the unit relevo-files@ and certbot run.
[[nodiscard]] Command files_command();
/// Adds the handlers of the requests of other nodes, and of the periodic catch-up.
void add_file_handlers(hostd::Handlers& handlers);

}  // namespace relevo::cli::service_command

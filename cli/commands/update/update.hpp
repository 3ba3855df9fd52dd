// `relevo cluster update`, which runs a command on one drained node at a time.
#pragma once

#include "cli/hostd/protocol/handlers.hpp"
#include "cli/support/commands.hpp"

namespace relevo::cli::update {

/// Returns the command `relevo cluster update`.
[[nodiscard]] Command command();
/// Returns the hidden commands that the transient units run.
[[nodiscard]] CommandTable unit_commands();
/// Registers the host operations of an update.
void add_handlers(hostd::Handlers& handlers);

}  // namespace relevo::cli::update

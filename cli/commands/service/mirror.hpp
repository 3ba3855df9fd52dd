// The commands for the mirror of a service.
#pragma once

#include "cli/hostd/protocol/handlers.hpp"
#include "cli/support/commands.hpp"

namespace relevo::cli::service_command {

/// Returns `relevo service recover`.
[[nodiscard]] Command recover_command();
/// Returns the hidden command that performs an order for relevo-hostd.
[[nodiscard]] Command mirror_order_command();
/// Adds the host operation for the orders of another node.
void add_mirror_handlers(hostd::Handlers& handlers);

}  // namespace relevo::cli::service_command

// The command `relevo service logs`, and the host operation that reads a node's journal for it.
#pragma once

#include "cli/hostd/protocol/handlers.hpp"
#include "cli/support/commands.hpp"

namespace relevo::cli::service_command {

/// Returns the subcommand `logs`.
[[nodiscard]] Command logs_command();
/// Adds the handler of the operation `service_logs`.
void add_log_handler(hostd::Handlers& handlers);

}  // namespace relevo::cli::service_command

// The command `relevo service`, which makes a systemd unit highly available behind a virtual IP.
#pragma once

#include <string>
#include <vector>

#include "cli/hostd/protocol/handlers.hpp"

namespace relevo::cli::service_command {

/// Runs `relevo service` with the arguments that follow `service`. Returns the exit code.
int run(const std::vector<std::string>& args);
/// Adds the handlers of the operations that this command needs on each host.
void add_handlers(hostd::Handlers& handlers);
/// Runs the hidden command `relevo service-node`, which the helper of release 0.3.0 runs instead.
int run_on_node(const std::vector<std::string>& args);

}  // namespace relevo::cli::service_command

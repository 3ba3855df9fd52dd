// The command `relevo service`, which makes a systemd unit highly available behind a virtual IP.
#pragma once

#include <string>
#include <vector>

namespace relevo::cli::service_command {

/// Runs `relevo service` with the arguments that follow `service`. Returns the exit code.
int run(const std::vector<std::string>& args);
/// Runs the hidden command `relevo service-node`, with which relevo-hostd performs a request on its own node.
int run_on_node(const std::vector<std::string>& args);

}  // namespace relevo::cli::service_command

// The command `relevo doctor`.
#pragma once

#include <string>
#include <vector>

#include "cli/hostd/protocol/handlers.hpp"

namespace relevo::cli::doctor {

/// Runs `relevo doctor`, and returns the exit code.
int run(const std::vector<std::string>& args);
/// Adds the handlers of the operations that this command needs on each host.
void add_handlers(hostd::Handlers& handlers);
/// Runs the hidden command `relevo doctor-node`, which the helper of release 0.3.0 runs instead.
int run_on_node(const std::vector<std::string>& args);

}  // namespace relevo::cli::doctor

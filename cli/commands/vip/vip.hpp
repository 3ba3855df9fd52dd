// The command `relevo vip`, for users who need only virtual IPs. Its messages avoid cluster terms where possible.
// It creates an ordinary cluster, so all other commands also work on it.
#pragma once

#include <string>
#include <vector>

#include "cli/session/session.hpp"

namespace relevo::cli::vip {

/// Runs `relevo vip` with the arguments that follow `vip`. Returns the exit code.
int run(const std::vector<std::string>& args);

/// Prints a warning if fencing is enabled without a fence device.
void warn_if_fencing_blocks(session::Session& session);

}  // namespace relevo::cli::vip

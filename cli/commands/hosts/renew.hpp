// `relevo cluster renew`: restarts the cluster daemons after an upgrade, without stopping any resource.
#pragma once

#include <string>
#include <vector>

namespace relevo::cli::hosts {

/// Runs the command with the arguments after `renew`, and returns the exit code.
int renew_main(const std::vector<std::string>& args);

}  // namespace relevo::cli::hosts

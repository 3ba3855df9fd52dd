// `pcs cluster link add|delete|remove|update`: manages the networks over which the nodes communicate.
#pragma once

#include <string>
#include <vector>

namespace relevo::cli::hosts {

/// Runs the command with the arguments after `link`, and returns the exit code.
int link_main(const std::vector<std::string>& args);

}  // namespace relevo::cli::hosts

// `relevo fencing`: sets up, tests and shows fencing, and pauses or resumes watchdog fencing.
#pragma once

#include <string>
#include <vector>

namespace relevo::cli::fencing {

/// Runs the command with the arguments after `fencing`, and returns the exit code.
int run(const std::vector<std::string>& args);

}  // namespace relevo::cli::fencing

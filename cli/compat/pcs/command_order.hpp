// Prepares a pcs command line for the commands that have their own option parser, such as `cluster setup`.
#pragma once

#include <string>
#include <vector>

namespace relevo::cli::pcs {

/// Moves the pcs options behind the other words, because pcs accepts options and `--` before the command name.
/// From the first option that pcs does not know, the order is unchanged.
[[nodiscard]] std::vector<std::string> with_command_first(const std::vector<std::string>& args);

/// Removes --debug and --request-timeout, and warns that they have no effect.
[[nodiscard]] std::vector<std::string> without_ignored_options(const std::vector<std::string>& args);

}  // namespace relevo::cli::pcs

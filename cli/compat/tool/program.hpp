// What the Pacemaker and Corosync tools share: the type of their entry points, and the programs that only print a
// version.
#pragma once

#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

namespace relevo::cli::tool {

/// The entry point of a tool. It takes the arguments after the program's name and returns the exit code.
using Program = int (*)(const std::vector<std::string>& args);

/// Returns whether the only argument is one of `words`.
[[nodiscard]] bool asks_version(const std::vector<std::string>& args, std::initializer_list<std::string_view> words);

/// Prints that a daemon's name does not start the daemon. Returns the exit code for a usage error.
int report_version_only(const char* program);

}  // namespace relevo::cli::tool

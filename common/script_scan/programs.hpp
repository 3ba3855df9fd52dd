// Finds the programs that a shell command or a script needs. Nothing is executed.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace relevo::script_scan {

/// Returns the programs that the command calls by an absolute path or through the search path. It omits the shell's
/// own commands, and every program whose location depends on a variable or on the working directory.
[[nodiscard]] std::set<std::string> programs_of(std::string_view command);
/// Returns the interpreter in the `#!` line of a file that starts with this text. For `env`, it also returns the
/// program that `env` runs.
[[nodiscard]] std::vector<std::string> interpreters_of(std::string_view start);

}  // namespace relevo::script_scan

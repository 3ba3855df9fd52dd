// The command tables of all crm levels except `configure`.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

namespace relevo::cli::crmsh {

using Words = std::vector<std::string>;

/// One command of a level. `run` gets the arguments after the command name and returns the exit code.
struct Command {
  std::string usage;  ///< the usage of the arguments, such as `RESOURCE [NODE]`
  std::function<int(const Words&)> run;
};
using CommandTable = std::map<std::string, Command>;
/// Returns the commands of each level, by the name of the level.
[[nodiscard]] const std::map<std::string, CommandTable>& levels();

/// Runs a command, or prints its usage if required arguments are missing. Returns the exit code.
int run_command(const std::string& level, const std::string& verb, const Words& words);

/// Converts the exit code of a Pacemaker or Corosync tool to that of crm, which is 1 for every failure.
[[nodiscard]] constexpr int crm_exit_code(int tool_code) { return tool_code == 0 ? 0 : 1; }

}  // namespace relevo::cli::crmsh

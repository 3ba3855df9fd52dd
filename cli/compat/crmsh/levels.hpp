// The command tables of all crm levels except `configure`.
// Most commands translate to a pcs command or a Pacemaker tool.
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

/// Runs Relevo's version of a Pacemaker or Corosync tool in this process. Returns 0 on success and 1 on failure.
int tool(const std::string& name, const Words& words);

}  // namespace relevo::cli::crmsh

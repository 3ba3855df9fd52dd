// The command tables of all crm levels except `configure`.
#pragma once

#include <functional>
#include <map>
#include <string>

#include "cli/compat/crmsh/command_arguments.hpp"

namespace relevo::cli::crmsh {

/// One command of a level. It has either `run` or `run_with_options`.
struct Command {
  /// The operands, such as `RESOURCE [NODE]`. run_command() checks their number, and choices such as `on|off`.
  /// A command whose usage ends with `[ARGUMENT...]` gets its words unchecked, and parses its own options.
  std::string usage;
  std::function<int(const Words& operands)> run{};  ///< returns the exit code
  Words options{};                                  ///< the options that `run_with_options` implements
  std::function<Status(const CommandArguments&)> run_with_options{};
};
using CommandTable = std::map<std::string, Command>;

/// Returns the commands of each level, by the name of the level. The top level has an empty name.
[[nodiscard]] const std::map<std::string, CommandTable>& levels();

/// Returns the commands and levels of crmsh that are not implemented, each with the command to use instead.
[[nodiscard]] const std::map<std::string, std::string>& unsupported_commands();

/// Checks the arguments of a command and runs it. `name` is its level and verb. Returns the exit code.
int run_command(const std::string& name, const Command& command, const Words& words);

/// Fails if the operands do not fit the usage.
Status check_operands(const std::string& name, const std::string& usage, const Words& operands);

/// Converts the exit code of a Pacemaker or Corosync tool to that of crm, which is 1 for every failure.
[[nodiscard]] constexpr int crm_exit_code(int tool_code) { return tool_code == 0 ? 0 : 1; }

/// Returns a command whose function prints its own errors and returns the exit code of a Pacemaker or Corosync tool.
[[nodiscard]] Command tool_command(std::string usage, std::function<int(const Words&)> run);
/// Returns a command that changes the CIB. It implements the options of cib_admin::EditOptions and `more_options`.
[[nodiscard]] Command edit_command(std::string usage, std::function<Status(const CommandArguments&)> run,
                                   Words more_options = {});

/// The operands `OWNER set|show|delete NAME [VALUE]`. `set` also takes `NAME=VALUE`.
struct ValueOperands {
  std::string owner, verb, name, value;
};
/// Returns a command with these operands. `owner` is RESOURCE or NODE.
[[nodiscard]] Command value_command(const std::string& owner, std::function<int(const ValueOperands&)> run);

/// These functions return the commands of one level each.
[[nodiscard]] CommandTable top_commands();
[[nodiscard]] CommandTable resource_commands();
[[nodiscard]] CommandTable maintenance_commands();
[[nodiscard]] CommandTable node_commands();
[[nodiscard]] CommandTable agent_commands();
[[nodiscard]] CommandTable corosync_commands();

}  // namespace relevo::cli::crmsh

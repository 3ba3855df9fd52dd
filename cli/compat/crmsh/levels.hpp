// The command tables of all crm levels except `configure`.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <variant>

#include "cli/admin/cib/arguments.hpp"
#include "cli/compat/crmsh/language/script.hpp"
#include "cli/support/commands.hpp"

namespace relevo::cli::crmsh {

using cib_admin::Arguments;

/// Runs a command that has no options. It prints its errors and returns the exit code.
using OperandHandler = std::function<int(const Words& operands)>;
/// Runs a command that has options.
using OptionHandler = std::function<Status(const Arguments&)>;

/// One command of a level. run_command() checks the number of its operands, and choices such as `on|off`.
/// A command whose arguments end with `[ARGUMENT...]` gets its words unchecked, and parses its own options.
using Command = BasicCommand<std::variant<OperandHandler, OptionHandler>>;
using CommandTable = std::vector<Command>;

/// Returns the row with this name or alias, or null.
template <class Row>
[[nodiscard]] const Row* find_command(const std::vector<Row>& table, const std::string& verb) {
  for (const auto& row : table)
    if (row.matched_words({verb}) != 0) return &row;
  return nullptr;
}

/// Returns the arguments of each command of a table, by its name and by each alias.
template <class Row>
[[nodiscard]] std::map<std::string, std::string> usages_by_name(const std::vector<Row>& table) {
  std::map<std::string, std::string> usages;
  for (const auto& row : table) {
    usages[row.name] = row.arguments;
    for (const auto& alias : row.aliases) usages[alias] = row.arguments;
  }
  return usages;
}

/// Returns the commands of each level, by the name of the level. The top level has an empty name.
[[nodiscard]] const std::map<std::string, CommandTable>& levels();

/// Returns the commands and levels of crmsh that are not implemented, each with the command to use instead.
[[nodiscard]] const std::map<std::string, std::string>& unsupported_commands();

/// Parses the arguments after the name of a command. CIB_file and the active shadow CIB take precedence over -f.
///
/// A known option that the command does not declare is listed in `ignored`. It is refused instead if it would limit or
/// redirect the effect of the command, as --plan does.
Result<Arguments> parse_command_arguments(const Command& command, const Words& words);

/// Checks the arguments of a command and runs it. `name` is its level and verb. Returns the exit code.
int run_command(const std::string& name, const Command& command, const Words& words);

/// Fails if the operands do not fit the usage.
Status check_operands(const std::string& name, const std::string& usage, const Words& operands);

/// Converts the exit code of a Pacemaker or Corosync tool to that of crm, which is 1 for every failure.
[[nodiscard]] constexpr int crm_exit_code(int tool_code) { return tool_code == 0 ? 0 : 1; }

/// Returns a command whose function prints its own errors and returns the exit code of a Pacemaker or Corosync tool.
[[nodiscard]] Command tool_command(std::string_view names, std::string_view usage, OperandHandler run);
/// Returns a command that changes the CIB. It implements the options of cib_admin::EditOptions and `more_options`.
[[nodiscard]] Command edit_command(std::string_view names, std::string_view usage, OptionHandler run,
                                   const std::string& more_options = "");

/// The operands `OWNER set|show|delete NAME [VALUE]`. `set` also takes `NAME=VALUE`.
struct ValueOperands {
  std::string owner, verb, name, value;
};
/// Returns a command with these operands. `owner` is RESOURCE or NODE.
[[nodiscard]] Command value_command(std::string_view names, const std::string& owner,
                                    std::function<int(const ValueOperands&)> run);

/// These functions return the commands of one level each.
[[nodiscard]] CommandTable top_commands();
[[nodiscard]] CommandTable resource_commands();
[[nodiscard]] CommandTable maintenance_commands();
[[nodiscard]] CommandTable node_commands();
[[nodiscard]] CommandTable agent_commands();
[[nodiscard]] CommandTable cluster_commands();
[[nodiscard]] CommandTable corosync_commands();

}  // namespace relevo::cli::crmsh

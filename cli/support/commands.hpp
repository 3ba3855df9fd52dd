// Tables of sub-commands: the one way a verb is found, listed and, when mistyped, suggested.
#pragma once

#include <functional>
#include <string>
#include <vector>

namespace relevo::cli {

/// What a command is: words in (without the program's and the command's own name), exit code out.
using CommandFunction = std::function<int(const std::vector<std::string>& args)>;

struct Command {
  std::string name;
  std::string summary;  ///< empty = hidden: works, not listed, not suggested
  CommandFunction run;
};
using CommandTable = std::vector<Command>;

/// Returns one help line for each command that is not hidden.
[[nodiscard]] std::string command_lines(const CommandTable& table);

/// Runs the command `args[0]`, or suggests a similar name if the table has no such command.
/// Without arguments, or with `help`, prints the text `help`. If that is empty, it prints the list of commands.
int run_command(const std::string& program, const CommandTable& table, const std::vector<std::string>& args,
                const std::string& help = {});

}  // namespace relevo::cli

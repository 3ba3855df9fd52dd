// Gives shell completion the option table of a command.
//
// Some commands pass their arguments to a tool that has its own table. Completion therefore runs
// `relevo COMMAND --help` in a child process, with an environment variable that replaces the help by a list of names.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/args/table.hpp"

namespace relevo::cli {

/// Prints the help of a command. If completion started this process, it prints the names in `table` instead.
void print_help(std::string_view text, const args::Table& table);

/// If completion started this process, prints one name per line and returns true. The caller then omits its help.
[[nodiscard]] bool list_for_completion(const std::vector<std::string>& names);

/// The words that can follow a relevo command.
struct CommandWords {
  std::vector<std::string> options, subcommands;
};

/// Returns the options of the command at the start of `words`, and its subcommands if no word follows it.
/// The result is empty if `words` names no command, or if the help of that command has no table.
[[nodiscard]] CommandWords command_words(const std::vector<std::string>& words);

}  // namespace relevo::cli

// Runs a Pacemaker tool from a table of its commands and options.
//
// The parser, the help and shell completion read the same table. Each command lists the options that it uses. Any other
// option causes a warning, so a tool never ignores an option silently.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "cli/support/options.hpp"

namespace relevo::cli::tool {

/// A command, and the option that selects it.
struct ToolCommand {
  Option option;
  /// The long names of the options that affect the command, separated by spaces. `OPERANDS` stands for the operands.
  std::string_view uses;
  int (*run)(const Arguments&);
};

/// Selects the command that runs if several are given.
enum class CommandConflict : std::uint8_t { refuse, first_in_table, last_given };

/// The declaration of a tool. --help, --version, --root, --verbose and the output options are added to its options.
struct Tool {
  const char* name;
  std::string_view introduction;  ///< the first lines of the help
  std::span<const ToolCommand> commands;
  std::span<const Option> options;
  std::string_view default_command{};  ///< a long name; if empty, a command is required
  CommandConflict conflict = CommandConflict::refuse;
  /// The options that are an error instead of a warning if the command does not use them. See ToolCommand::uses.
  std::string_view refused_if_unused{};
  std::string_view own_format = "text";  ///< a further value of --output-as, which the commands write as text
};

/// Returns the help lines of the options.
[[nodiscard]] std::string options_help(std::span<const Option> options);
/// Prints a warning for each option of which only the last value is used.
void warn_about_repeated_options(const Arguments& arguments);
/// Returns whether the option with this long name affects the command.
[[nodiscard]] bool uses(const ToolCommand& command, std::string_view name);
/// Returns the given operands and options that do not affect the command.
[[nodiscard]] std::vector<std::string> unused_arguments(const Tool& tool, const ToolCommand& command,
                                                        const Arguments& arguments);
/// Parses a command line. Errors: invalid.
Result<Arguments> parse(const Tool& tool, const std::vector<std::string>& args);
/// Parses the arguments, runs the selected command, and returns the exit code.
int run(const Tool& tool, const std::vector<std::string>& args);

}  // namespace relevo::cli::tool

// The table that declares commands. Routing, option checks, help and completion of relevo, pcs and crm read it.
#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

namespace relevo::cli {

/// The part of a table row that does not depend on the program.
struct CommandDeclaration {
  /// `names` is the name and its aliases, separated by commas. `option_names` is separated by spaces.
  CommandDeclaration(std::string_view names, std::string_view syntax, std::string_view option_names,
                     std::string_view help);

  /// Returns how many leading words of `typed` equal the name or an alias. Returns 0 if none of them matches.
  [[nodiscard]] std::size_t matched_words(const std::vector<std::string>& typed) const;
  /// Returns whether the command declares this option.
  [[nodiscard]] bool has_option(std::string_view option) const;

  std::string name;                  ///< the words that select the command, such as `tag delete|remove`
  std::vector<std::string> aliases;  ///< other words that select the command
  std::string arguments;             ///< the syntax of the remaining words, such as `RESOURCE [NODE]`
  std::vector<std::string> options;  ///< empty for a relevo command, whose handler binds its options with Options
  std::string summary;               ///< the help; relevo and pcs neither list nor suggest a command without it
};

/// One row of a command table. `Traits` holds the facts that only one program needs.
template <class Handler, class Traits = std::monostate>
struct BasicCommand : CommandDeclaration {
  /// Declares a command whose handler parses its own arguments.
  BasicCommand(std::string_view names, std::string_view help, Handler handler)
      : CommandDeclaration(names, "", "", help), run(std::move(handler)) {}
  /// Declares a command with its arguments and options.
  BasicCommand(std::string_view names, std::string_view syntax, std::string_view option_names, Handler handler,
               std::string_view help = "", Traits facts = {})
      : CommandDeclaration(names, syntax, option_names, help), run(std::move(handler)), traits(std::move(facts)) {}

  Handler run;
  Traits traits{};
};

/// The handler of a relevo command. It receives the arguments after the command name, and returns the exit code.
using CommandFunction = std::function<int(const std::vector<std::string>& args)>;
/// A relevo command.
using Command = BasicCommand<CommandFunction>;
using CommandTable = std::vector<Command>;

/// Returns whether `word` is one of the alternatives in `choices`, such as `delete|remove`.
[[nodiscard]] bool is_choice(const std::string& word, std::string_view choices);

/// Returns the names of the commands that are not hidden.
[[nodiscard]] std::vector<std::string> listed_commands(const CommandTable& table);

/// Returns one help line for each command that is not hidden.
[[nodiscard]] std::string command_lines(const CommandTable& table);

/// Runs the command `args[0]`, or suggests a similar name if the table has no such command.
/// Without arguments, or with `help`, prints the text `help`. If that is empty, it prints the list of commands.
int run_command(const std::string& program, const CommandTable& table, const std::vector<std::string>& args,
                const std::string& help = {});

}  // namespace relevo::cli

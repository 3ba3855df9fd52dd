// The table that declares commands. Routing, option checks, help and completion of relevo, pcs and crm read it.
#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "cli/support/exit_codes.hpp"
#include "cli/support/options.hpp"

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
  std::vector<std::string> options;  ///< the names of the options of a pcs or crm command
  std::string summary;               ///< the help; relevo and pcs neither list nor suggest a command without it
};

/// One row of a command table of pcs or crm. `Traits` holds the facts that only one program needs.
template <class Handler, class Traits = std::monostate>
struct BasicCommand : CommandDeclaration {
  /// Declares a command with its arguments and options.
  BasicCommand(std::string_view names, std::string_view syntax, std::string_view option_names, Handler handler,
               std::string_view help = "", Traits facts = {})
      : CommandDeclaration(names, syntax, option_names, help), run(std::move(handler)), traits(std::move(facts)) {}

  Handler run;
  Traits traits{};
};

/// What a relevo command accepts, and the rest of its help.
struct Usage {
  /// The parameters are the members, in their order.
  Usage(std::string_view syntax, std::size_t least_operands, std::size_t most_operands, std::string description,
        std::vector<Option> declared = {}, int usage_error_code = exit_usage, std::size_t last_operand = SIZE_MAX);

  std::string_view arguments;  ///< what follows the name in the usage line
  std::size_t least, most;     ///< the number of operands
  std::string about;
  std::vector<Option> options;  ///< besides --help; an option whose help starts with "Ignored" causes a warning
  int error_code;               ///< the exit code after a usage error
  std::size_t stop_after;       ///< after this many operands, no argument is an option
};
/// The value of Usage::most for a command without a limit.
inline constexpr std::size_t any_number = SIZE_MAX;

/// Runs a relevo command with its parsed arguments, and returns the exit code.
using CommandHandler = std::function<int(const Arguments&)>;
/// Runs a command that has another parser, with the arguments after its name. Returns the exit code.
using CommandFunction = std::function<int(const std::vector<std::string>& args)>;
struct Command;
/// The commands that share the words before their names.
using CommandTable = std::vector<Command>;

/// One row of a command table of relevo.
struct Command : CommandDeclaration {
  /// Declares a command with its options.
  Command(std::string_view names, std::string_view help, CommandHandler handler, Usage usage);
  /// Declares a group of commands. If `default_name` is set, that command runs if the arguments name none.
  Command(std::string_view names, std::string_view help, CommandTable (*table)(), const char* default_name = nullptr);
  /// Declares a command that has another parser.
  Command(std::string_view names, std::string_view help, CommandFunction function);

  /// Runs the command. `program` is the command line up to and including the name, for the help.
  std::function<int(const std::string& program, const std::vector<std::string>& args)> run;
};

/// Parses the arguments and calls the handler, or prints the help or a usage error. Returns the exit code.
int run_with_usage(const std::string& program, const Usage& usage, const CommandHandler& handler,
                   const std::vector<std::string>& args);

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

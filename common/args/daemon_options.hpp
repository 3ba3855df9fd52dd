// Binds the options of a daemon to its variables, and provides --help and --version.
//
// Unit files and scripts depend on the accepted forms and on the exit codes. docs/internals/arguments.md lists them.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "common/args/parser.hpp"

namespace relevo::args {

/// Tells a daemon to print `text` and exit. The text belongs on standard output if `code` is 0, else on standard error.
struct Exit {
  int code = 0;
  std::string text;
};

/// The options of a daemon, or those of one of its subcommands.
///
/// `names` is a list such as "-t,--test". An option without help is hidden. Each target must outlive the parsing.
class OptionGroup {
 public:
  /// Declares the group with -h and --help.
  OptionGroup();

  /// Declares a flag. It also accepts a Boolean value, as in `--debug=no`. If it is repeated, the last one applies.
  OptionGroup& flag(const std::string& names, std::string help, bool& target);
  /// Declares an option with any value.
  OptionGroup& text(const std::string& names, std::string placeholder, std::string help, std::string& target);
  /// Declares an option whose value must be one of `choices`.
  OptionGroup& choice(const std::string& names, std::string help, std::vector<std::string> choices,
                      std::string& target);
  /// Declares an option with a number from `low` to `high`. Numbers may be decimal, octal or hexadecimal, as in C.
  OptionGroup& number(const std::string& names, std::string placeholder, std::string help, std::uint32_t low,
                      std::uint32_t high, std::uint32_t& target);
  /// Declares an option with a port number. An empty value means port 0.
  OptionGroup& port(const std::string& names, std::string help, std::uint16_t& target);
  /// Declares an option with a port number. An empty value leaves the port unset.
  OptionGroup& port(const std::string& names, std::string help, std::optional<std::uint16_t>& target);
  /// Declares --version, which prints `version`.
  ///
  /// Values are checked in the order of their declarations. An invalid value therefore takes precedence over
  /// --version only if its option was declared earlier.
  OptionGroup& version(std::string version);

 private:
  friend class DaemonOptions;

  /// Checks or stores one value. A result ends the program.
  using Handler = std::function<std::optional<Exit>(const std::string& name, const std::string& value)>;
  struct Binding {
    Handler store;
    Handler check{};               ///< runs for each occurrence, before a repetition is rejected
    std::vector<Match> matches{};  ///< the occurrences on the command line
  };

  OptionGroup& add(const std::string& names, Value value, std::string placeholder, std::string help, Binding binding);
  [[nodiscard]] std::optional<Exit> store_values() const;
  [[nodiscard]] bool wants_help() const { return !bindings_.front().matches.empty(); }

  Table table_;
  std::vector<Binding> bindings_;  ///< one for each row of `table_`
};

/// A subcommand of a daemon. The options of the daemon are accepted before and after it.
struct Subcommand {
  std::string name;
  std::string help;
  OptionGroup options{};
  std::string operand{};                 ///< the placeholder of the required operand, if there is one
  std::string* operand_value = nullptr;  ///< receives that operand
};

/// The command line of a daemon: its options, and at most one subcommand. An object parses one command line.
class DaemonOptions {
 public:
  /// `about` is the first line of the help, and becomes the summary of the manual page.
  DaemonOptions(std::string program, std::string about, OptionGroup options, std::vector<Subcommand> subcommands = {});

  /// Parses the arguments after the program name, and stores the values. Returns nothing if the daemon should continue.
  [[nodiscard]] std::optional<Exit> parse(std::vector<std::string> arguments);
  /// Parses the arguments of main().
  [[nodiscard]] std::optional<Exit> parse(int argc, const char* const* argv);

  /// Returns the name of the subcommand on the command line, or an empty string.
  [[nodiscard]] std::string subcommand() const { return selected_ ? subcommands_[*selected_].name : std::string(); }

 private:
  std::optional<Exit> read_options(std::vector<std::string>& arguments);
  void read_operand(const std::string& operand);
  [[nodiscard]] bool needs_operand() const;
  [[nodiscard]] std::optional<Exit> evaluate() const;
  [[nodiscard]] Exit reject_unexpected() const;
  [[nodiscard]] std::string help() const;

  std::string program_;
  std::string about_;
  OptionGroup options_;
  std::vector<Subcommand> subcommands_;

  std::optional<std::size_t> selected_;  ///< the index of the subcommand on the command line
  bool in_subcommand_ = false;           ///< whether the next argument belongs to that subcommand
  bool has_operand_ = false;
  bool program_options_ended_ = false;     ///< `--` was found outside the subcommand
  bool subcommand_options_ended_ = false;  ///< `--` was found before the operand of the subcommand
  std::vector<std::string> unexpected_;    ///< unknown options and surplus operands
};

}  // namespace relevo::args

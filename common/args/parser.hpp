// The command-line parser of all programs. It splits arguments into options and operands, and prints nothing.
// Each program interprets the values itself, and maps a ParseError to its own message and exit code.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "common/args/table.hpp"

namespace relevo::args {

/// What one argument with a single dash may contain.
enum class ShortOptions {
  separate,        ///< one option: `-f FILE`
  attached_value,  ///< one option, and its value if it requires one: `-s128`
  bundled,         ///< several options, of which the last may have a value: `-Qlonodes`
};

/// The differences between the command-line syntaxes of the programs that Relevo replaces.
struct Syntax {
  ShortOptions short_options = ShortOptions::separate;
  /// Accepts an unambiguous prefix of a long name, such as `--sco` for `--scope`.
  bool abbreviations = false;
  /// `--` ends the options and is dropped. Otherwise it is an ordinary operand.
  bool double_dash_ends_options = true;
  /// If an option requires a value, `--name= VALUE` means `--name VALUE`. Otherwise the value is empty.
  bool empty_value_takes_next = false;
  /// After this number of operands, all remaining arguments are operands. 1 stops at the first operand.
  std::size_t stop_after_operands = SIZE_MAX;
  /// Selects the arguments that are operands although they start with '-', such as negative numbers.
  /// A single `-` is always an operand.
  bool (*is_operand)(std::string_view argument) = nullptr;
};

/// One occurrence of an option.
struct Match {
  std::size_t option = 0;  ///< the index in the table
  std::string name;        ///< the name that was used, with an abbreviation expanded
  std::optional<std::string> value{};
};

/// Why the parser rejected an argument.
struct ParseError {
  enum class Kind { unknown_option, ambiguous_option, missing_value, unexpected_value };

  Kind kind = Kind::unknown_option;
  std::size_t position = 0;  ///< the index of the argument
  /// The option without its value. For an unknown or ambiguous option, it is the name as typed.
  std::string name;
  std::size_t option = 0;                 ///< missing_value and unexpected_value: the index in the table
  std::vector<std::string> candidates{};  ///< ambiguous_option: two names that match
};

/// The result of parse(). After an error, it holds the options and operands before that error.
/// A program that checks those values first therefore reports the leftmost mistake.
struct Parsed {
  std::vector<Match> options;  ///< in the order of the command line
  std::vector<std::string> operands;
  std::optional<ParseError> error;
};

/// Parses the arguments that follow the name of the program. Options and operands may be mixed.
[[nodiscard]] Parsed parse(std::span<const std::string> arguments, const Table& table, const Syntax& syntax);

}  // namespace relevo::args

// The options of a command or a tool: their declaration, and their values after parsing. common/args splits the
// arguments, and commands.hpp has the table of commands.
#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "common/args/parser.hpp"
#include "common/base/result.hpp"

namespace relevo::cli {

/// The declaration of one option.
struct Option {
  /// For example `--all`, `-N, --node NODE`, `--validate [LEVEL]` for an optional value, or `--wait[=N]`.
  std::string_view synopsis;
  std::string_view help;       ///< one or more lines; empty if the option has no effect
  std::string_view aliases{};  ///< further names, which the help omits, such as `-U --uname`
  bool is_repeatable = false;
  std::uint32_t low = 0, high = 0;  ///< if `high` is set, the value must be a number in this range

  /// Returns the first long name without its dashes, or else the letter. Arguments stores the option under this key.
  [[nodiscard]] std::string key() const;
};

/// Declares an option that can have several values.
constexpr Option repeatable_option(std::string_view synopsis, std::string_view help) {
  return {synopsis, help, "", true};
}
/// Declares an option whose value is a whole number from `low` to `high`.
constexpr Option number_option(std::string_view synopsis, std::string_view help, std::uint32_t low,
                               std::uint32_t high) {
  return {synopsis, help, "", false, low, high};
}
/// The option that selects another root directory.
inline constexpr Option root_option{"--root DIR", "Use DIR instead of / as the root directory"};

/// Returns the table for the parser and for completion. It has the same indexes as `options`.
[[nodiscard]] args::Table table_of(std::span<const Option> options);
/// Returns the options that have several different values, although only one of them is used.
/// `options` says which of them are repeatable. If it is empty, none is.
[[nodiscard]] std::vector<std::string> repeated_options(const args::Parsed& parsed, std::span<const Option> options);
/// Prints the warning for an option that was given but has no effect.
void warn_no_effect(const std::string& option);

/// The options and the operands of one command line.
class Arguments {
 public:
  /// The syntax of getopt_long: `-Ql`, `-oNAME`, `--scope=NAME`, and unambiguous prefixes of long names.
  static constexpr args::Syntax getopt_syntax{.short_options = args::ShortOptions::bundled, .abbreviations = true};

  /// Parses a command line. Errors: invalid, with the option and a similar name if it is unknown.
  static Result<Arguments> parse(const std::vector<std::string>& args, std::span<const Option> options,
                                 const args::Syntax& syntax = getopt_syntax);

  /// Returns whether the option was given.
  [[nodiscard]] bool has(const std::string& key) const { return !values(key).empty(); }
  /// Returns how often the option was given.
  [[nodiscard]] int count(const std::string& key) const { return static_cast<int>(values(key).size()); }
  /// Returns the last value of the option.
  [[nodiscard]] std::string value(const std::string& key, const std::string& fallback = "") const;
  /// Returns the value of a number_option().
  [[nodiscard]] std::uint32_t number(const std::string& key, std::uint32_t fallback = 0) const;
  /// Returns all values of the option, in the order of the command line.
  [[nodiscard]] std::vector<std::string> values(const std::string& key) const;
  /// Returns which of these options was given last, or an empty string.
  [[nodiscard]] std::string last_of(const std::vector<std::string>& keys) const;
  /// Returns the operands.
  [[nodiscard]] const std::vector<std::string>& words() const { return words_; }
  /// Returns the repeated_options() of the command line.
  [[nodiscard]] const std::vector<std::string>& repeated() const { return repeated_; }

 private:
  std::map<std::string, std::vector<std::string>> values_;
  std::vector<std::string> order_, words_, repeated_;
};

}  // namespace relevo::cli

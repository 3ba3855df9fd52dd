// Binds the options of a relevo command to its variables, and provides --help. commands.hpp handles subcommands.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "common/args/parser.hpp"
#include "common/base/result.hpp"

namespace relevo::cli {

/// Prints the warning for an option that was given but has no effect.
void warn_no_effect(const std::string& option);

/// `--name VALUE`, `--name=VALUE`, `-n VALUE`, flags, and words. Unknown options name the nearest known one.
class Options {
 public:
  /// `usage` is the line after "Usage: "; `about` one sentence.
  Options(std::string usage, std::string about);

  Options& flag(const std::string& names, std::string help, bool& target);
  /// A flag that may bear a number, behind `=` only: --wait, --wait=60.
  Options& flag(const std::string& names, std::string help, bool& target, std::uint32_t& number, std::uint32_t low,
                std::uint32_t high);
  Options& value(const std::string& names, std::string placeholder, std::string help, std::string& target);
  /// The same, any number of times.
  Options& values(const std::string& names, std::string placeholder, std::string help,
                  std::vector<std::string>& target);
  /// A whole number from `low` to `high`.
  Options& number(const std::string& names, std::string help, std::uint32_t& target, std::uint32_t low,
                  std::uint32_t high);
  /// Accepts a flag that has no effect, and prints a warning if it is given. `why` appears in the help.
  Options& ignored(const std::string& names, const std::string& why);
  /// After this many words everything that follows is taken as it stands (also what looks like an option).
  Options& stop_after(std::size_t words);
  /// Fewer or more words than this are an error that shows the usage.
  Options& words(std::size_t least, std::size_t most);

  /// The words in order. `--` ends the options and is dropped. Errors: kind invalid, for print_usage_error.
  Result<std::vector<std::string>> parse(const std::vector<std::string>& args);
  /// For a verb: parses, and says itself what ends the verb at once. A number is the exit code to end with: --help was
  /// among the options, or the words are wrong. The words go to `words`.
  [[nodiscard]] std::optional<int> parse_or_end(const std::vector<std::string>& args, std::vector<std::string>& words);
  /// The same for a verb without words.
  [[nodiscard]] std::optional<int> parse_or_end(const std::vector<std::string>& args);

 private:
  /// The variables that one option sets.
  struct Target {
    bool* flag = nullptr;
    std::string* text = nullptr;
    std::vector<std::string>* texts = nullptr;
    std::uint32_t* number = nullptr;
    std::uint32_t low = 0;
    std::uint32_t high = 0;
    bool is_ignored = false;
  };
  Options& add(const std::string& names, args::Value value, std::string placeholder, std::string help, Target target);
  Status store(const args::Match& match) const;
  [[nodiscard]] UserMessage describe(const args::ParseError& error) const;

  std::string usage_;
  std::string about_;
  args::Table table_;
  std::vector<Target> targets_;  ///< one for each row of `table_`
  args::Syntax syntax_{.short_options = args::ShortOptions::attached_value};
  std::size_t least_ = 0;
  std::size_t most_ = SIZE_MAX;
  bool help_wanted_ = false;
};

}  // namespace relevo::cli

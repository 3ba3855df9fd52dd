// The table that declares the options of a program. The parser, the help and shell completion all read it.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace relevo::args {

/// Whether an option takes a value, and where that value may be.
enum class Value {
  none,          ///< `--name`
  required,      ///< `--name=VALUE` or `--name VALUE`. The next argument is the value even if it starts with '-'.
  optional,      ///< Like `required`, but the next argument is the value only if it does not start with '-'.
  after_equals,  ///< `--name` or `--name=VALUE`. A short name takes no value.
};

/// One row of a table.
struct Option {
  std::vector<std::string> names;  ///< with their dashes, such as `-n` and `--name`
  Value value = Value::none;
  std::string placeholder{};  ///< stands for the value in the help, such as FILE
  std::string help{};
  bool hidden = false;  ///< The parser accepts the option, but the help and completion omit it.
};

/// The options of a program. If two rows have the same name, the first one applies.
using Table = std::vector<Option>;

/// Returns the names of all options in the order of the table, including the hidden ones.
[[nodiscard]] std::vector<std::string> all_names(const Table& table);

/// Returns one line of help, with the description in the second column.
[[nodiscard]] std::string help_line(std::string_view term, std::string_view description);

/// Returns one line of help for each option that is not hidden.
[[nodiscard]] std::string help_lines(const Table& table);

/// Returns the sorted names that start with `prefix`, except those of hidden options.
[[nodiscard]] std::vector<std::string> completions(const Table& table, std::string_view prefix);

}  // namespace relevo::args

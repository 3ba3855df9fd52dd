// The macro features of keepalived.conf: variables (`$NAME=text`), and the sequences and lists that repeat a line.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"

namespace relevo::cli::keepalived {

/// The variables that have been defined so far.
class Definitions {
 public:
  void set(const std::string& name, std::string value) { values_[name] = std::move(value); }
  /// Stores the definition if `line` has the form `$NAME=text`. Returns false for any other line.
  bool try_define(std::string_view line);
  /// Returns the variable's value if `line` consists of a single reference to a multi-line variable.
  [[nodiscard]] std::optional<std::string> multiline_value(std::string_view line) const;
  /// Returns the line with its variables expanded. References to undefined variables are left unchanged.
  /// Errors: a recursive or oversized expansion; `_RANDOM` or `_ENV`, which only a running keepalived can expand.
  [[nodiscard]] Result<std::string> expand(std::string line) const;

 private:
  std::map<std::string, std::string, std::less<>> values_;
};

/// A line that starts with `~SEQ(...)`, `~SEQx(...)` or `~LST(...)`.
struct Repetition {
  std::vector<std::string> names;                    ///< the loop variables
  std::vector<std::vector<std::string>> iterations;  ///< the values of those variables in each iteration
  std::string rest;                                  ///< the text to repeat
};
/// Parses a repeated line. Returns nothing if the line does not start with a sequence or a list.
/// Errors: invalid syntax, or a sequence of more than 65,536 iterations.
[[nodiscard]] Result<std::optional<Repetition>> read_repetition(std::string_view line);

}  // namespace relevo::cli::keepalived

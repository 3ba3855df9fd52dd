// Parses files of shell variable assignments, such as those in /etc/default, without running a shell.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace relevo {

/// The content of an environment file.
struct EnvironmentFile {
  /// One `NAME=VALUE`. Its lines occupy the bytes from `begin` to `end`, which includes the last newline.
  struct Assignment {
    std::string name, value;
    std::size_t begin = 0, end = 0;
  };
  std::vector<Assignment> assignments;     ///< in the order of the file
  std::vector<std::size_t> invalid_lines;  ///< the numbers of the lines that are neither assignments nor comments
};

/// Parses `[export] NAME=VALUE` lines. Quotes, backslashes and comments work as in a shell, and nothing is expanded.
[[nodiscard]] EnvironmentFile parse_environment_file(std::string_view text);

}  // namespace relevo

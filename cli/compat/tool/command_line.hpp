// How a low-level program begins: options read, usage and version shown, the daemon found, complaints with its name.
// What it then does stands in its own file.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "cli/supervisor/membership_query.hpp"
#include "cli/support/options.hpp"

namespace relevo::cli::tool {

/// The one code of Corosync's programs for whatever goes wrong. Pacemaker's have more: exit.hpp.
constexpr int corosync_failed = 1;

/// The options of all Corosync tools.
inline constexpr Option help_option{"-h, --help", "Show this help and exit"};
inline constexpr Option version_option{"-V, --version", "Show the version and exit"};

/// What a program is called and what it takes.
struct CommandLine {
  const char* program;
  const char* introduction;  ///< the first lines of the help
  std::span<const Option> options;
  int wrong_words = corosync_failed;  ///< exit code for options that do not exist
  /// The first line when nobody answers or this user may not ask, as the users of the original know it. Its {code} and {name}
  /// are the original's error.
  const char* no_daemon = "";

  /// Parses, then shows the usage (option "help") or the version ("version"). A number is the exit code of a program that
  /// ends with that.
  [[nodiscard]] std::optional<int> begin(const std::vector<std::string>& args, Arguments& arguments) const;

  /// The steps of begin() for a program that has others between them.
  [[nodiscard]] std::optional<int> parse(const std::vector<std::string>& args, Arguments& arguments) const;
  [[nodiscard]] int show_usage() const;
  [[nodiscard]] int show_version() const;

  /// For a program that takes options only: complains of the first word.
  [[nodiscard]] std::optional<int> refuse_words(const Arguments& arguments) const;
  /// `PROGRAM: WHAT` on standard error. Gives the code of Corosync's programs.
  [[nodiscard]] int complain(const UserMessage& what) const;
  /// The daemon of --root. Null when there is none; that was said then, first in the words of `no_daemon`.
  [[nodiscard]] std::unique_ptr<RingDaemon> connect(const Arguments& arguments, Duration limit = std::chrono::seconds(10)) const;
};

}  // namespace relevo::cli::tool

// Built-in health checks. The tracker recognizes common check commands and tests the process, file, carrier, TCP port
// or systemd unit itself. That saves a process per check, and works on hosts that lack the named programs.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "common/base/time.hpp"
#include "common/message/message.hpp"

namespace relevo::agents::tracker {

/// The description of one built-in check.
struct BuiltinCheck {
  enum class Kind { carrier, process, file, connection, unit };
  Kind kind = Kind::process;
  std::string name;                 ///< the name of the interface, process, host or unit, or the path of the file
  bool is_negated = false;          ///< the check passes if the file does not exist
  bool needs_regular_file = false;  ///< only a regular file counts, as with `test -f`
  std::uint16_t port = 0;           ///< the TCP port of a connection
  Duration timeout{0};              ///< the timeout that the command itself sets, or 0

  /// How a process is matched. `name` compares the program name. `exact`, `partial` and `initial` compare the command
  /// line: all of it, its first words, or its first characters.
  /// The next three compare only the name that the kernel keeps: `kernel_name` as killall does, `pattern` as pgrep
  /// does, and `whole_pattern` as `pgrep -x` does. `line_pattern` searches the command line, as `pgrep -f` does.
  enum class Match { name, exact, partial, initial, kernel_name, pattern, whole_pattern, line_pattern };
  Match match = Match::name;
  std::uint64_t min_count = 1, max_count = UINT64_MAX;  ///< the allowed number of matching processes

  /// The IP version that a connection must use, as selected by `nc -4` or `nc -6`.
  enum class Family { any, v4, v6 };
  Family family = Family::any;
};

/// Returns the built-in check that is equivalent to `script`, or nothing if there is none. It recognizes:
/// - `killall -0 X`, `pkill -0 X`, `pidof X`, `pgrep [-x|-f] X`, `test [!] -e|-f FILE`, `</dev/tcp/HOST/PORT`,
///   `nc -z HOST PORT` and `systemctl is-active X`. Each may be wrapped in `timeout N` or `bash -c`, and may discard
///   its output.
/// - Relevo's own forms `carrier INTERFACE` and `processes LEAST MOST MATCH NAME`, for example
///   `processes 2 5 partial haproxy -f /etc/x`.
[[nodiscard]] std::optional<BuiltinCheck> parse_builtin_check(const std::string& script);

/// Returns whether the check waits for another process, and must therefore run asynchronously.
[[nodiscard]] inline bool is_asynchronous(const BuiltinCheck& builtin) {
  return builtin.kind == BuiltinCheck::Kind::connection || builtin.kind == BuiltinCheck::Kind::unit;
}

/// Returns what a failure of the check means. `cause` is the system's error for a connection, if it is known.
[[nodiscard]] UserMessage builtin_failure(const BuiltinCheck& builtin, const std::string& cause = {});

/// Returns the number at the start of a tracked file, or 0 if there is none. Text after the number is ignored.
[[nodiscard]] std::int64_t tracked_number(std::string_view text);

/// Returns whether a process matches the check. `comm` is its name in the kernel, and `line` is its command line.
[[nodiscard]] bool matches_process(const BuiltinCheck& builtin, const std::string& comm,
                                   const std::vector<std::string>& line);

/// With a check interval up to this length, all nodes are assumed to notice a change at the same time.
/// It is also the time allowed for a watched file to be replaced.
constexpr Duration fast_interval = std::chrono::milliseconds(500);

}  // namespace relevo::agents::tracker

// Recognizes one call of curl, wget, nc, killall, pgrep, pkill or pidof, and describes it as a built-in check.
#pragma once

#include <chrono>
#include <optional>

#include "cli/import/keepalived/commands/command_line.hpp"
#include "common/health/check.hpp"

namespace relevo::cli::keepalived {

/// A call of a program that tests a service.
struct Probe {
  /// What the program prints. `status` is the HTTP status, and `count` is the number of processes.
  enum class Output { nothing, status, process_ids, count, other };

  /// Its options have only the accepted statuses, and the timeout of the program. A `command` is one that the tracker
  /// performs without the program.
  health::Check check;
  bool is_exact = true;  ///< false if an option or the target makes the program behave differently from `check`
  Output output = Output::other;
  bool reads_processes = false;    ///< the check must see the processes of the host
  bool follows_redirects = false;  ///< the program follows a redirect, and `check` accepts it
  bool names_localhost = false;    ///< the program connects to `localhost`, and `check` to 127.0.0.1
  std::string pattern{};           ///< the pattern of pgrep or pkill
  bool matches_arguments = false;  ///< that pattern applies to the whole command line
  bool matches_whole = false;      ///< that pattern must match all of the text

  /// Returns whether the pattern finds a process with this name and command line.
  [[nodiscard]] bool finds(std::string_view name, std::string_view command_line) const;
  bool operator==(const Probe&) const = default;
};

/// Describes a call. `arguments` starts with the program. `/dev/tcp/HOST/PORT` stands for that redirection of bash.
/// Returns nothing for another program, or if no built-in check is similar.
[[nodiscard]] std::optional<Probe> recognize_probe(const Words& arguments);
/// Returns the name of a program that is called by its name or in a system directory. Otherwise, returns the path.
[[nodiscard]] std::string system_program(const std::string& path);
/// Reduces the timeout of the probe to a positive number of seconds, such as `2` or `0.5`. With any other text but `0`,
/// the probe is no longer exact.
void limit_timeout(Probe& probe, const std::string& seconds);

}  // namespace relevo::cli::keepalived

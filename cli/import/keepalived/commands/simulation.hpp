// Simulates one run of a check's command, with a given result for each probe. Nothing is executed.
//
// The simulated shell has lists, `if`, functions, variables, `test` and command substitution. It gives up at any other
// construct or program, because that could have an effect that a built-in check lacks.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "cli/import/keepalived/commands/probe.hpp"

namespace relevo::cli::keepalived {

/// Returns the text of the script with this absolute path on the node, or nothing if it is not available.
/// The text of a compiled program is empty.
using ReadScript = std::function<std::optional<std::string>(const std::string& path)>;

/// The state of the node during one run.
struct Scenario {
  Words virtual_ips;                           ///< the addresses that the check guards
  bool holds_virtual_ips = false;              ///< `ip address` shows them
  std::optional<std::size_t> failing_probe{};  ///< the position of the one probe that fails
  bool has_other_status = false;  ///< that probe gets a response, but not with the status that the script expects
};

/// The result of a run.
struct SimulatedRun {
  bool is_understood = true;  ///< if it is false, only `finds_itself` is valid
  bool finds_itself = false;  ///< the pattern of pgrep matches the shell that runs the check
  bool passes = false;
  std::vector<Probe> probes;  ///< in the order of their calls
};

/// Simulates a command for /bin/sh, and the scripts that it calls.
[[nodiscard]] SimulatedRun simulate_check(const std::string& command, const Scenario& scenario,
                                          const ReadScript& read_script);

}  // namespace relevo::cli::keepalived

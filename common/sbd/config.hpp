// Parses and edits /etc/default/sbd and /etc/sysconfig/sbd. The file is never executed.
#pragma once

#include <chrono>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"

namespace relevo::sbd {

/// The variables of the file, by name.
using Variables = std::map<std::string, std::string>;

/// What a node does when it fences itself before the watchdog expires.
enum class TimeoutAction { reboot, crashdump, off };

/// The SBD settings of one node.
struct Config {
  std::vector<std::string> devices{};                    ///< SBD_DEVICE; empty for watchdog-only fencing
  std::string watchdog_device = "/dev/watchdog";         ///< SBD_WATCHDOG_DEV; empty if the file says /dev/null
  std::chrono::seconds watchdog_timeout{5};              ///< SBD_WATCHDOG_TIMEOUT; a device header overrides it
  bool survives_disk_loss = true;                        ///< SBD_PACEMAKER
  bool requires_clean_slot = false;                      ///< SBD_STARTMODE=clean
  bool delays_start_by_msgwait = false;                  ///< SBD_DELAY_START=yes
  std::chrono::seconds start_delay{0};                   ///< SBD_DELAY_START with a number
  bool flush = true;                                     ///< SBD_TIMEOUT_ACTION
  TimeoutAction timeout_action = TimeoutAction::reboot;  ///< SBD_TIMEOUT_ACTION
  std::chrono::seconds crashdump_timeout{0};             ///< `-C N` in SBD_OPTS; 0 stops the watchdog for a dump
  std::string node_name{};                               ///< `-n NAME` in SBD_OPTS; empty if it is not set
  std::vector<UserMessage> warnings{};                   ///< one for each setting that has no effect
  bool operator==(const Config&) const = default;
};

/// Returns the names of the variables that sbd(8) documents.
[[nodiscard]] std::vector<std::string> variable_names();

/// Returns the variables of a file. A line that is not an assignment is an error, because it may name a device.
Result<Variables> parse_variables(std::string_view text);
/// Validates the variables. An empty value selects the default.
Result<Config> config_of(const Variables& variables);
/// Combines parse_variables() and config_of().
Result<Config> parse_config(std::string_view text);

/// Returns the value of SBD_OPTS with another `-C` option. An empty `seconds` removes the option.
[[nodiscard]] std::string with_crashdump_timeout(const std::string& options, const std::string& seconds);

/// Checks that there are at most three devices, and that their paths are absolute and distinct.
Status check_device_paths(const std::vector<std::string>& devices);

/// Returns `text` with the variables in `changes` set. An empty value removes a variable. All other lines are kept.
[[nodiscard]] std::string with_variables(std::string_view text, const Variables& changes);

}  // namespace relevo::sbd

// What the CIB says about watchdog fencing: its cluster properties, and the state that each node publishes.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/base/time.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::cib {

/// The transient attributes in which a node publishes the fields of NodeWatchdog.
namespace watchdog_attribute {
inline constexpr const char* state = "#watchdog-state";
inline constexpr const char* grade = "#watchdog-grade";
inline constexpr const char* disks = "#watchdog-disks";
inline constexpr const char* problem = "#watchdog-problem";
/// The scheduler treats a node with this attribute as being in standby.
inline constexpr const char* standby = "#watchdog-standby";
}  // namespace watchdog_attribute

/// The values of NodeWatchdog::state.
namespace watchdog_state {
inline constexpr const char* arming = "arming";
inline constexpr const char* waiting = "waiting";  ///< arming takes longer than usual
inline constexpr const char* armed = "armed";
inline constexpr const char* paused = "paused";
inline constexpr const char* no_device = "no device";
inline constexpr const char* failed = "failed";
}  // namespace watchdog_state

/// The values of NodeWatchdog::grade.
inline constexpr const char* hardware_grade = "hardware";
inline constexpr const char* best_effort_grade = "best effort";

/// The number of SBD disks of one node.
struct DiskCounts {
  std::size_t usable = 0, configured = 0;
};

/// The watchdog of one online node.
struct NodeWatchdog {
  std::string node, state;
  std::string grade;    ///< empty unless the watchdog is armed
  std::string disks;    ///< the usable and the configured SBD disks, such as "2/3"; empty without disks
  std::string problem;  ///< why the node cannot arm its watchdog or use a disk

  /// Returns why the node starts no resources, or an empty message if it does.
  [[nodiscard]] UserMessage start_blocker() const;
  /// Returns the numbers in `disks`. Both are 0 if the node has no disks.
  [[nodiscard]] DiskCounts disk_counts() const;
};

/// Returns the watchdogs of the online nodes. The list is empty if watchdog fencing is disabled.
[[nodiscard]] std::vector<NodeWatchdog> node_watchdogs(const Document& document);
/// Returns a warning for each node whose watchdog or disks need attention, and one for a pause.
[[nodiscard]] std::vector<UserMessage> watchdog_state_warnings(const Document& document);

/// Returns `stonith-watchdog-timeout`, which can be negative. Returns nothing if it is unset or invalid.
[[nodiscard]] std::optional<Duration> watchdog_timeout_property(const Document& document);
/// Returns whether the cluster may rely on a node's watchdog alone. Only an explicit timeout of 0 forbids that.
[[nodiscard]] bool assumes_self_reset(const Document& document);
/// Returns the least wait that `stonith-watchdog-timeout` requires for a node with this watchdog timeout.
[[nodiscard]] Duration least_watchdog_wait(const Document& document, std::chrono::seconds timeout);

/// Returns an error message for each cluster property that is unsafe with watchdog fencing.
/// `timeout` is the longest watchdog timeout of any node.
[[nodiscard]] std::vector<UserMessage> unsafe_watchdog_properties(const Document& document,
                                                                  std::chrono::seconds timeout, bool has_disks);

}  // namespace relevo::cib

// What a node finds when it checks SBD settings against its own watchdog and disks.
#pragma once

#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/io/root.hpp"
#include "common/sbd/config.hpp"
#include "common/sbd/format.hpp"
#include "common/watchdog/state.hpp"
#include "common/watchdog/timing.hpp"

namespace relevo::cli::sbd_admin {

/// How much a node checks. Each level includes the previous ones. The values are sent between hosts.
enum class Inspection {
  settings,  ///< read the configuration
  devices,   ///< read the disk headers, and look up the watchdog
  unused,    ///< check that no other program uses the watchdog
  probe,     ///< briefly start the watchdog
  softdog,   ///< first load softdog if there is no watchdog
};

/// The findings of one node.
struct NodeReport {
  bool running = false;                ///< the membership daemon answers
  bool enabled = false;                ///< cluster.conf enables watchdog fencing
  bool active = false;                 ///< the daemon has started watchdog fencing
  sbd::Variables variables{};          ///< with the proposed changes
  std::vector<sbd::Header> headers{};  ///< one for each device
  bool lacks_watchdog = false;         ///< the path does not exist
  bool uses_softdog = false;
  bool may_reset_late = false;  ///< the driver is not known to reset on time
  watchdog::Grade grade = watchdog::Grade::best_effort;
  std::optional<watchdog::Granted> granted{};  ///< empty if the watchdog was not probed
  UserMessage problem{};                       ///< why the node cannot use the settings

  /// Returns the parsed variables, or the defaults if they are invalid.
  [[nodiscard]] sbd::Config settings() const { return sbd::config_of(variables).value_or(sbd::Config{}); }
  /// Returns the watchdog timeout that the driver granted, or else the configured one.
  [[nodiscard]] std::chrono::seconds timeout() const;
};

/// Reports and changes of several nodes, by node name.
using NodeReports = std::map<std::string, NodeReport>;
using NodeChanges = std::map<std::string, sbd::Variables>;

/// Puts the name of a node before a message, unless the message already names that host.
[[nodiscard]] UserMessage about_node(const std::string& node, const UserMessage& message);

/// Checks the settings of this node as they would be after `changes`. It changes no file.
[[nodiscard]] NodeReport inspect_local_node(const io::Root& root, const sbd::Variables& changes, Inspection level);

}  // namespace relevo::cli::sbd_admin

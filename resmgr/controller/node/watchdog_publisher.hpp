// Publishes the state of watchdog fencing in the CIB and in the event history.
#pragma once

#include <optional>

#include "resmgr/cib/watchdog.hpp"
#include "resmgr/controller/local/own_attributes.hpp"
#include "resmgr/controller/node/node_view.hpp"
#include "resmgr/controller/node/watchdog_connection.hpp"

namespace relevo::controller {

/// Maintains this node's watchdog attributes, the property `have-watchdog`, and the standby after repeated resets.
class WatchdogPublisher {
 public:
  /// Reports the self-reset that ended the previous boot, once.
  void report_last_reset(const watchdog::State& state, const NodeView& node, Turn& turn);
  /// Updates this node's attributes, and logs a new reason why it starts no resources.
  void publish(const WatchdogConnection& daemon, bool holds_resources, const NodeView& node,
               OwnAttributes& own_attributes, Turn& turn);
  /// Returns the change of the configuration that this node has to submit, if there is one.
  [[nodiscard]] std::optional<cib::Change> take_change(const WatchdogConnection& daemon, bool is_dc,
                                                       const NodeView& node, Turn& turn);

 private:
  [[nodiscard]] cib::NodeWatchdog describe(const watchdog::NodeState& own, const NodeView& node, Instant now);

  std::optional<Instant> arming_since_;  ///< since when the node has had quorum and no armed watchdog
  UserMessage logged_blocker_;
  bool has_reported_reset_ = false;
  bool has_announced_standby_ = false;
  bool needs_standby_ = false;  ///< after repeated resets, until the standby is configured or found unnecessary
  Instant next_change_;         ///< a change that is still in flight is not repeated before this time
};

/// Refuses a change that sets a cluster property to a value that is unsafe with watchdog fencing.
Status check_watchdog_change(const cib::Change& change, const WatchdogConnection& daemon, const NodeView& node);

}  // namespace relevo::controller

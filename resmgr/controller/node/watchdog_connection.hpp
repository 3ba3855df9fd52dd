// The last watchdog state that the membership daemon has sent, and the commands to that daemon.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>

#include "common/watchdog/state.hpp"
#include "resmgr/controller/node/turn.hpp"

namespace relevo::controller {

/// The parts of the controller that deal with the watchdog share this view of the membership daemon.
class WatchdogConnection {
 public:
  /// Stores a new state. An empty one means that the connection was lost.
  void set_state(std::optional<watchdog::State> state) { state_ = std::move(state); }
  /// Returns nothing while there is no connection, and for a daemon of an earlier release.
  [[nodiscard]] const std::optional<watchdog::State>& state() const { return state_; }
  /// Returns whether watchdog fencing is enabled. It may be paused.
  [[nodiscard]] bool is_enabled() const { return state_ && state_->enabled; }
  /// Returns what is known about a node's watchdog.
  [[nodiscard]] watchdog::NodeState node(NodeId id) const {
    const auto* known = state_ ? state_->find(id) : nullptr;
    return known != nullptr ? *known : watchdog::NodeState{};
  }
  /// Adds a command to the output, and returns the ID that its answer will have.
  std::uint64_t send(const watchdog::Command& command, Turn& turn) {
    turn.out.watchdog_commands.push_back({++last_id_, command});
    return last_id_;
  }

 private:
  std::optional<watchdog::State> state_;
  std::uint64_t last_id_ = 0;
};

}  // namespace relevo::controller

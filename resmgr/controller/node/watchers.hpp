// The clients that watch the cluster: subscribers, and clients that wait until the cluster is idle.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "resmgr/controller/node/node_view.hpp"

namespace relevo::controller {

/// Notifies clients of changes in the replicated state.
class Watchers {
 public:
  /// `push_spacing` is the minimum time between two snapshots for the subscribers.
  explicit Watchers(Duration push_spacing) : push_spacing_(push_spacing) {}

  /// Adds a subscriber, acknowledges its request and sends it a first snapshot.
  void subscribe(ConnectionId connection, std::uint64_t request, Turn& turn);
  /// Adds a request that answer_if_idle() will answer.
  void wait_for_idle(ConnectionId connection, std::uint64_t request) {
    idle_waiters_.emplace_back(connection, request);
  }
  /// Forgets a client that has disconnected.
  void client_gone(ConnectionId connection);

  /// Answers the waiting clients if this node is in sync and the DC has no work left.
  void answer_if_idle(const NodeView& node, Turn& turn);
  /// Sends all subscribers a snapshot if the state has changed and the spacing allows it.
  void push_changes(const NodeView& node, Turn& turn);
  /// Returns when the spacing allows the next snapshot, if that is after `last_step`.
  [[nodiscard]] std::optional<Instant> next_deadline(Instant last_step) const;

 private:
  Duration push_spacing_;
  std::vector<std::pair<ConnectionId, std::uint64_t>> idle_waiters_;
  std::set<ConnectionId> subscribers_;
  std::string pushed_summary_;  ///< of the state in the last snapshot that all subscribers received
  Instant next_push_;
};

}  // namespace relevo::controller

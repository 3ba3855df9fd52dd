// The coordinated stop of several nodes. The coordinator marks all of them as shutting down, waits until their
// resources have stopped, and then stops their daemons. The coordinator can fail at any point, so each node receives
// the node list first and can finish the stop alone. Runs in the privileged helper.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "cli/hostd/protocol/messages.hpp"
#include "common/base/result.hpp"
#include "common/io/loop.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::hostd {

/// Marks the nodes as shutting down, and waits up to `limit` until their resources have stopped or moved. Does not stop
/// any daemon. Returns immediately if the cluster is not running on this host. Blocks, so call it on a worker thread.
void drain_nodes(const io::Root& root, const StopGroup& group, Duration limit);

/// Returns the nodes that the cluster considers offline, or none if the cluster is not running on this host. Blocks, so
/// call it on a worker thread.
[[nodiscard]] std::vector<std::string> offline_nodes(const io::Root& root);

/// Monitors a coordinated stop on one of the stopping nodes, and completes it if the coordinator fails.
class CoordinatedStop {
 public:
  /// `stop` must stop the local daemons, unless a stop is already in progress. It can be called repeatedly, and
  /// it may call clear().
  CoordinatedStop(io::Loop& loop, io::Root root, std::function<void()> stop);

  /// Records on disk that this node takes part in a stop, and starts to monitor it. Errors: the write fails.
  Status begin(StopGroup group);
  /// Resumes the monitoring of a stop that was recorded before relevo-hostd restarted.
  void resume();
  /// Ends the monitoring and deletes the record.
  void clear();
  /// Returns whether the shutdown of this node has begun. It can then no longer be canceled.
  [[nodiscard]] bool has_begun() const { return group_ && last_state_ != StopState::unmarked; }

 private:
  /// The state of the stop. `unmarked`: no node has the mark. `busy`: resources are stopping, or the state is unknown.
  /// `drained`: this node is marked, and the cluster is idle or has no quorum. `stopped`: the local daemons have
  /// stopped.
  enum class StopState : std::uint8_t { unmarked, busy, drained, stopped };
  /// Queries the state of the stop. Marks this node if only other nodes are marked.
  static StopState query_state(const io::Root& root, const StopGroup& group);
  /// Schedules the next query.
  void schedule_query();
  /// Acts on the result of a query.
  void handle_state(StopState stop_state);

  io::Loop& loop_;
  io::Root root_;
  std::function<void()> stop_;
  io::Timer timer_;
  std::optional<StopGroup> group_;
  StopState last_state_ = StopState::unmarked;
  int repeat_count_ = 0;  ///< the number of consecutive queries that returned `last_state_`
};

}  // namespace relevo::cli::hostd

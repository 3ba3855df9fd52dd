// Executes the fence calls for watchdog fencing. They go to the membership daemon instead of a fence agent.
#pragma once

#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "resmgr/controller/node/node_view.hpp"
#include "resmgr/controller/node/watchdog_connection.hpp"

namespace relevo::controller {

/// Gives each call exactly one result, as the executor does.
class WatchdogCalls {
 public:
  /// Starts an ordered call that has model::self_fencing_mark.
  void begin(executor::Operation call, WatchdogConnection& daemon, const NodeView& node, Turn& turn);
  /// Processes an answer of the membership daemon. Ignores the answers to other commands.
  void on_answer(const WatchdogAnswer& answer);
  /// Records that a new Totem ring has formed.
  void on_ring(Instant now) { ring_formed_ = now; }
  /// Cancels the calls whose fence has ended or is no longer justified.
  void cancel_unwanted(WatchdogConnection& daemon, const NodeView& node, Turn& turn);
  /// Returns the results of the calls that have ended.
  [[nodiscard]] std::vector<executor::OperationResult> take_results() { return std::exchange(results_, {}); }

 private:
  struct OpenCall {
    executor::Operation operation;
    NodeId target;
  };
  [[nodiscard]] watchdog::FenceAction action_for(const OpenCall& call, const Replica& replica, Instant now) const;
  void finish(executor::Operation call, const UserMessage& error, model::OpStatus status = model::OpStatus::done);

  std::map<std::uint64_t, OpenCall> calls_;  ///< by the ID of the command
  std::vector<executor::OperationResult> results_;
  Instant ring_formed_;
};

/// Returns the shortest fencing timeout that is long enough for the watchdog of every node.
[[nodiscard]] std::chrono::seconds self_fencing_timeout(const watchdog::State& state, const cib::Document& document);
/// Returns how long the one of two nodes with the higher ID waits before it writes to the disks, or zero without disks.
[[nodiscard]] std::chrono::seconds disk_race_delay(const watchdog::State& state);

}  // namespace relevo::controller

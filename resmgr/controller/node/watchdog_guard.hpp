// Tells the membership daemon whether this node holds resources, and delays each start until the watchdog guards it.
// docs/internals/fencing.md, "Holding nothing", has the argument.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "resmgr/controller/local/own_attributes.hpp"
#include "resmgr/controller/node/watchdog_connection.hpp"
#include "resmgr/controller/node/watchdog_holdings.hpp"

namespace relevo::controller {

/// A node that holds nothing feeds its watchdog without proof, and may count as fenced at any moment. It must therefore
/// not activate a resource before the membership daemon has confirmed that it requires proof again.
class WatchdogGuard {
 public:
  /// Examines an ordered request for any node. Returns true if the request waits here, and must not be executed yet.
  [[nodiscard]] bool delays(const OpRequest& request, const WatchdogConnection& daemon, const NodeView& node,
                            Turn& turn);
  /// Returns the delayed operations that may run now, and cancels those that are out of date.
  [[nodiscard]] std::vector<executor::Operation> release(const WatchdogConnection& daemon, const NodeView& node,
                                                         OwnAttributes& own_attributes, Turn& turn);
  /// Reports the holdings if they have changed. Call it after the last change of the local history in a step.
  void report(WatchdogConnection& daemon, const NodeView& node, const OwnAttributes& own_attributes, Turn& turn);

  /// Records a result of the local executor.
  void on_result(const executor::OperationResult& result) { holdings_.on_result(result); }
  /// Processes an answer of the membership daemon. Ignores the answers to other commands.
  void on_answer(const WatchdogAnswer& answer, Instant now);
  /// Returns whether a resource that needs fencing is or may be active.
  [[nodiscard]] bool holds_resources(const NodeView& node) const { return holdings_.has_any(node.local); }

 private:
  /// A local start, or a live migration from or to this node.
  struct Delayed {
    OpRequest request;
    bool activates_here = false;  ///< false for a migration from this node
    bool had_quorum = false;
  };
  [[nodiscard]] static bool is_outdated(const Delayed& delayed, const NodeView& node);
  [[nodiscard]] bool is_guarded(const WatchdogConnection& daemon, const NodeView& node) const;

  WatchdogHoldings holdings_;
  std::vector<Delayed> delayed_;
  std::optional<watchdog::Holdings> reported_;  ///< empty if this connection has had no report
  std::optional<std::uint64_t> unanswered_;     ///< the ID of the last report, until it is confirmed
  std::optional<Instant> retry_at_;             ///< set if the last report was refused
  bool has_exited_ = false;
};

}  // namespace relevo::controller

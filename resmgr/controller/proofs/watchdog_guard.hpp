// Tells the membership daemon whether this node holds resources, and delays each start until the watchdog guards it.
// docs/internals/fencing.md, "Holding nothing", has the argument.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "resmgr/controller/local/own_attributes.hpp"
#include "resmgr/controller/node/watchdog_connection.hpp"
#include "resmgr/controller/proofs/watchdog_holdings.hpp"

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
  void report(WatchdogConnection& daemon, bool is_leaving, const NodeView& node, const OwnAttributes& own_attributes,
              Turn& turn);
  /// Tells the other members whether this node would need them to withdraw its promise, and whether its disk holds
  /// up a migration.
  void publish(const WatchdogConnection& daemon, const NodeView& node, OwnAttributes& own_attributes,
               Instant now) const;
  /// Counts every resource as active until the DC has probed this node (rule P6 in docs/internals/safety.md).
  void assume_unknown_resources() { has_unknown_resources_ = true; }
  [[nodiscard]] bool has_unknown_resources() const { return has_unknown_resources_; }

  /// Stops counting a migration to this node as a holding, because the local history now has its outcome.
  static void end_migration(const std::string& resource, OwnAttributes& own_attributes);
  /// Records a result of the local executor.
  void on_result(const executor::OperationResult& result) { holdings_.on_result(result); }
  /// Discards what was derived from the configuration, because a sync has replaced it.
  void on_synced() { holdings_.invalidate(); }
  /// Processes an answer of the membership daemon. Ignores the answers to other commands.
  void on_answer(const WatchdogAnswer& answer, Instant now);
  /// Lets the source begin the migration of this resource, which is now on this node's disk.
  void on_recorded(const std::string& resource);
  /// Returns whether a resource that needs fencing is or may be active.
  [[nodiscard]] bool holds_resources(const NodeView& node) const {
    return has_unknown_resources_ || holdings_.has_any(node.local);
  }
  /// See WatchdogHoldings::failures_to_stop().
  [[nodiscard]] std::vector<executor::Operation> failures_to_stop(const NodeView& node, WallTime now) const {
    return holdings_.failures_to_stop(node, now);
  }
  /// Returns whether this node has not allowed the source to begin the migration of this resource.
  [[nodiscard]] bool withholds_migration(const std::string& resource) const {
    return withheld_migrations_.contains(resource);
  }
  /// Returns whether this node should not exit yet, because it or another member has to withdraw a promise.
  [[nodiscard]] bool awaits_withdrawal(const WatchdogConnection& daemon, const NodeView& node) const;
  /// Returns false if the last report says that this node holds nothing, although it may hold a resource.
  [[nodiscard]] bool is_report_true(const NodeView& node) const;
  /// Returns whether the cached exemptions equal a fresh computation.
  [[nodiscard]] bool is_cache_current(const NodeView& node) const { return holdings_.is_cache_current(node); }

 private:
  /// A local start, or a live migration from or to this node.
  struct Delayed {
    OpRequest request;
    bool activates_here = false;  ///< false for a migration from this node
    bool had_quorum = false;
    Instant deadline{};        ///< of a migration
    bool is_recorded = false;  ///< the migration to this node is on its disk
  };
  [[nodiscard]] static bool is_outdated(const Delayed& delayed, const NodeView& node);
  [[nodiscard]] bool is_guarded(const WatchdogConnection& daemon, const NodeView& node) const;
  [[nodiscard]] bool holds_only_unmanaged(const NodeView& node) const {
    return (has_unknown_resources_ || !node.unmanaged.empty()) && !node.has_to_stop() && holds_resources(node);
  }
  [[nodiscard]] bool leaves_resources(const NodeView& node) const {
    return node.has_to_stop() || holds_only_unmanaged(node);
  }
  [[nodiscard]] bool needs_withdrawal(const WatchdogConnection& daemon, const NodeView& node) const;
  /// Returns whether this is the last chance to withdraw the promise before a clean stop of this node.
  [[nodiscard]] bool may_be_stopped_soon(bool is_leaving, const NodeView& node) const;
  [[nodiscard]] watchdog::Holdings current_holdings(bool is_leaving, const NodeView& node,
                                                    const OwnAttributes& own_attributes) const;

  WatchdogHoldings holdings_;
  std::vector<Delayed> delayed_;
  std::optional<watchdog::Holdings> reported_;  ///< empty if this connection has had no report
  std::optional<std::uint64_t> unanswered_;     ///< the ID of the last report, until it is confirmed
  std::optional<Instant> retry_at_;             ///< set if the last report was refused
  std::set<std::string> withheld_migrations_;
  std::map<std::string, Instant> awaited_records_;  ///< the time of the oldest unanswered request, by resource
  bool has_unknown_resources_ = false;
  bool can_withdraw_ = true;  ///< false if the membership daemon has refused Holdings::unmanaged
  bool has_exited_ = false;
};

}  // namespace relevo::controller

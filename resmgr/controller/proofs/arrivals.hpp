// Follows the live migrations to this node (rule P5 in docs/internals/safety.md).
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "resmgr/controller/local/own_attributes.hpp"
#include "resmgr/controller/node/node_view.hpp"
#include "resmgr/controller/proofs/watchdog_guard.hpp"

namespace relevo::controller {

/// `migrate_to` runs on the source, but activates the resource on the target. The target therefore counts the resource
/// as its own until one of its own operations has shown the outcome. A local stop and a shutdown include it.
class Arrivals {
 public:
  /// Examines an accepted request for any node.
  void on_request(const OpRequest& request, const NodeView& node);
  /// Continues an arrival that the previous process saved in its list of active resources.
  void restore(const executor::Operation& migration);
  /// Examines a migration that was in that list before a reboot or a clean stop. It has probably ended long ago.
  void recall(const executor::Operation& migration, LocalHistory& history);
  /// Finds the migrations in a member's history that were ordered while this process received no messages.
  void on_hello(const Hello& hello, const NodeView& node);
  /// Takes over the migrations that the cluster has recorded on this node, and that this process does not know.
  void on_synced(const NodeView& node);
  /// Examines a result of any node, after the replica has applied it.
  void on_result(const OpResult& message, const NodeView& node);
  /// Records that the DC has tried to start or migrate the resource again, so it will not complete the migration.
  void abandon(const executor::Operation& refused, const NodeView& node);
  /// Adds the arriving resources to `history`. Returns the probes to execute for migrations that were not completed.
  [[nodiscard]] std::vector<executor::Operation> advance(const WatchdogGuard& guard, const NodeView& node,
                                                         LocalHistory& history, Instant now);
  /// Examines an operation that this node has passed to its executor.
  void on_executed(const executor::Operation& operation);
  /// Returns the resources whose `migrate_to` on this node must end, because its target may be rebooting.
  [[nodiscard]] std::vector<std::string> take_migrations_to_abort(const NodeView& node, Instant now);
  /// Makes this node's attributes match its arrivals. They can differ after a sync.
  void publish(const NodeView& node, OwnAttributes& own_attributes) const;

  /// Returns whether the outcome of a migration is still unknown.
  [[nodiscard]] bool has_any() const { return !arrivals_.empty(); }
  [[nodiscard]] bool has(const std::string& resource) const { return arrivals_.contains(resource); }

 private:
  struct Arrival {
    executor::Operation migration;
    std::string source;
    bool is_counted = false;    ///< the resource has been added to the local history
    bool is_abandoned = false;  ///< see abandon()
    bool is_cancelled = false;  ///< the source has not executed `migrate_to`
    Instant next_probe{};
  };

  struct Target {
    std::string name;
    std::optional<Instant> lost_at{};
  };

  /// Updates `lost_at`, and returns whether the target is down, is being fenced, or may have reset itself.
  [[nodiscard]] static bool may_reboot(Target& target, const Replica& replica, Instant now);
  /// Makes an inherited migration an arrival. `known` provides the agent and the parameters, which the record lacks.
  void adopt(executor::Operation known, const std::string& source, const NodeView& node);
  /// Adopts the inherited migrations of the resources that this node has probed, and drops those of deleted resources.
  void resolve_inherited(const NodeView& node);
  /// Continues or drops the recalled migrations, and adds the last probe of a dropped one to `probes`.
  void resolve_recalled(const NodeView& node, LocalHistory& history, std::vector<executor::Operation>& probes);
  /// Returns whether the DC will not order the next step of a migration that has ended.
  [[nodiscard]] static bool needs_probe(const Arrival& arrival, const NodeView& node);

  std::map<std::string, Arrival> arrivals_;  ///< by resource
  std::map<std::string, Target> targets_;    ///< of the migrations that this node is executing, by resource
  /// The sources of the migrations from on_synced(), by resource, until this node has an operation to probe with.
  std::map<std::string, std::string> inherited_;
  std::vector<executor::Operation> recalled_;  ///< see recall()
};

}  // namespace relevo::controller

// Answers health checks from the operations of the local executor. docs/internals/metrics.md has the argument.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "resmgr/controller/node/node_view.hpp"
#include "resmgr/model/health.hpp"

namespace relevo::controller {

/// Knows which resources can serve clients on this node.
///
/// It keeps its own record of the roles, because a cleanup erases the history of a resource that is still healthy.
class LocalHealth {
 public:
  /// What the other parts of the controller contribute to check().
  struct Conditions {
    bool is_paused = false;   ///< see PauseDetector
    bool is_cut_off = false;  ///< see CutOffPolicy::is_cut_off()
    bool is_leaving = false;  ///< a shutdown has begun
  };

  /// Records a result of the local executor.
  void on_result(const executor::OperationResult& result);
  /// Discards what was read from the CIB. A sync can replace the CIB without changing its version.
  void invalidate();

  /// Answers one check. It changes only caches, so it has no influence on the decisions of the cluster.
  [[nodiscard]] model::Health check(const model::HealthCheck& check, Conditions conditions, const NodeView& node,
                                    Instant now, WallTime wall);
  /// Returns whether the last result of this instance showed it as active and not failed.
  [[nodiscard]] bool was_healthy(const std::string& instance) const { return roles_.contains(instance); }
  /// Returns whether an instance of the primitive is healthy in this role, and is not about to leave the role.
  [[nodiscard]] bool serves(const std::string& primitive, model::HealthCheck::Kind role,
                            const LocalHistory& history) const;
  /// Returns false if the next check would use an outdated list of primitives.
  [[nodiscard]] bool is_cache_current(const cib::Document& cib) const;

 private:
  struct NodeState {
    cib::Version version;
    Instant read_at;
    std::optional<WallTime> changes_at;  ///< when a date rule can change the result
    bool is_available = false;
  };
  /// Returns the primitives in a resource, or null if the resource is not configured.
  const std::vector<std::string>* primitives_in(const std::string& id, const cib::Document& cib);
  bool is_node_available(const NodeView& node, Instant now, WallTime wall);

  std::map<std::string, model::HealthCheck::Kind> roles_;  ///< the healthy instances
  std::map<std::string, std::vector<std::string>> primitives_;
  std::optional<cib::Version> primitives_version_;
  std::optional<NodeState> node_state_;
};

}  // namespace relevo::controller

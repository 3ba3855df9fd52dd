// Tracks whether a resource that needs fencing is or may be active on this node.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "resmgr/controller/node/node_view.hpp"

namespace relevo::controller {

/// The other nodes accept "this node holds nothing" in place of a reset, so every doubt counts as an active resource.
/// Unmanaged resources count too.
class WatchdogHoldings {
 public:
  /// Returns false for a fence device, and for a resource with `requires=nothing`.
  [[nodiscard]] bool needs_fencing(const executor::Operation& operation) const;
  /// Reads the exempt resources again if the configuration has changed.
  void read_configuration(const NodeView& node);
  /// Makes read_configuration() read again. Two partitions can give different configurations the same version.
  void invalidate() { configuration_.reset(); }
  /// Returns false if read_configuration() would keep exemptions that differ from a fresh computation.
  [[nodiscard]] bool is_cache_current(const NodeView& node) const;
  /// Records a result of the local executor.
  void on_result(const executor::OperationResult& result);
  /// Returns whether a resource that needs fencing is or may be active.
  [[nodiscard]] bool has_any(const LocalHistory& local) const;
  /// Returns the failed monitor of each managed resource that counts as a holding although it is not active.
  /// A successful stop ends such a holding.
  [[nodiscard]] std::vector<executor::Operation> failures_to_stop(const NodeView& node, WallTime now) const;

 private:
  [[nodiscard]] bool is_exempt(const std::string& resource) const;

  std::set<std::string> exempt_;
  std::optional<std::pair<std::uint64_t, cib::Version>> configuration_;  ///< the lineage and version of `exempt_`
  /// For each resource, its last probe or monitor if that has failed and no stop has succeeded since.
  std::map<std::string, executor::Operation> failed_monitors_;
};

}  // namespace relevo::controller

// Collects the evidence that a node is running although a power device has reported it off (rule P10 in
// docs/internals/safety.md). The evidence is local to this process.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "resmgr/controller/replica/replica.hpp"
#include "resmgr/fencer/signs_of_life.hpp"

namespace relevo::controller {

/// Watches the nodes that this node may have to fence.
class TargetWatch {
 public:
  /// Selects the nodes to watch. `self` must be in sync.
  void update(const Replica& replica, const groups::Member& self);
  /// Returns the nodes whose signs of life the membership daemon must report.
  [[nodiscard]] std::vector<NodeId> watched() const;
  /// Records a sign of a watched node.
  void on_sign(const SignOfLife& sign, Instant now);
  /// Returns the signs of the node since its watch began.
  [[nodiscard]] fencer::SignsOfLife signs_of(NodeId node) const;

 private:
  std::map<NodeId, fencer::SignsOfLife> signs_;
};

/// The inputs of a new job that are not in the replicated state.
struct JobContext {
  const cib::Document& configuration;  ///< has the fence devices; see FenceRepair
  const TargetWatch& watch;
  bool has_carrier = true;                       ///< on any cluster link of this node
  const std::set<std::string>& targets_to_stop;  ///< see Leader::targets_to_stop()
  bool can_serve = true;                         ///< see ServingCheck
};

}  // namespace relevo::controller

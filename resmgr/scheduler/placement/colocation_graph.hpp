// Indexes the colocation constraints by their primary and by their dependent.
#pragma once

#include <vector>

#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::scheduler {

/// The number of links that a recursive search follows along a chain of colocations. The preferences of resources that
/// are further away are ignored, so that no configuration can exhaust the stack. Their constraints still hold.
constexpr int max_colocation_depth = 100;

/// Returns true if the score of the colocation is INFINITY or -INFINITY.
[[nodiscard]] inline bool is_mandatory(const Colocation& colocation) {
  return colocation.score.is_plus_infinity() || colocation.score.is_minus_infinity();
}

/// Returns true if two nodes have the same value of the colocation's `node-attribute`, or both lack it.
[[nodiscard]] bool have_same_attribute(const ClusterState& cluster, const Colocation& colocation, NodeIndex a,
                                       NodeIndex b);

/// The colocations of each resource, in the order in which they apply.
class ColocationGraph {
 public:
  explicit ColocationGraph(const ClusterState& cluster);

  /// Returns the colocations in which the resource is the primary.
  [[nodiscard]] const std::vector<ColocationIndex>& dependents_of(ResourceIndex primary) const {
    return dependents_[primary];
  }
  /// Returns the colocations in which the resource is the dependent.
  [[nodiscard]] const std::vector<ColocationIndex>& primaries_of(ResourceIndex dependent) const {
    return primaries_[dependent];
  }

 private:
  Table<ResourceIndex, std::vector<ColocationIndex>> dependents_, primaries_;
};

}  // namespace relevo::scheduler

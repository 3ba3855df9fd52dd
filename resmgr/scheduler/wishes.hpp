// Base scores ("wishes"): the score of each resource on each node from the configuration and the status alone, before
// colocations apply.
#pragma once

#include <vector>

#include "resmgr/scheduler/facts.hpp"
#include "resmgr/scheduler/ledger.hpp"

namespace relevo::scheduler {

/// The scores of one resource on all nodes, indexed by NodeIndex.
using Line = std::vector<Sum>;

/// The base scores of all resources.
struct Wishes {
  /// The scores of each resource. A group, clone or bundle has its own row, which counts once for all its children.
  /// The row of an anonymous clone's primitive includes the bans from the failures of all its instances.
  Table<ResourceIndex, Line> lines;
  /// Additional scores for single instances of a clone or bundle: stickiness, and for unique instances also the bans
  /// from failures.
  Table<InstanceIndex, std::vector<NodeScore>> of_copies;
  /// The scores of location constraints for the promoted role. A row is empty if the resource has no such constraint.
  Table<ResourceIndex, Line> promotion;
  std::vector<Contribution> contributions;  ///< All of the above with their causes, for the ledger.
};

/// Computes the base scores.
[[nodiscard]] Wishes find_wishes(const Facts& facts);

/// Returns whether the primitive can run on this kind of node.
///
/// Bundle nodes run only primitives that are configured in bundles, and those run nowhere else. Fence devices,
/// connections and the virtual machines of guest nodes run only on cluster nodes.
[[nodiscard]] bool suits(const Facts& facts, ResourceIndex resource, NodeIndex node);

}  // namespace relevo::scheduler

// Sorts the colocation constraints, and compares nodes by `node-attribute`.
#include "resmgr/scheduler/placement/colocation_graph.hpp"

#include <algorithm>
#include <tuple>

#include "resmgr/scheduler/input/attribute_sets.hpp"

namespace relevo::scheduler {

bool have_same_attribute(const ClusterState& cluster, const Colocation& colocation, NodeIndex a, NodeIndex b) {
  const auto value = [&](NodeIndex n) { return value_of(cluster.nodes[n].attributes, colocation.node_attribute); };
  return value(a).value_or("") == value(b).value_or("");
}

ColocationGraph::ColocationGraph(const ClusterState& cluster)
    : dependents_(cluster.resources.size()), primaries_(cluster.resources.size()) {
  // If dependents conflict, the last-node rule (see ScoreCalculator) ignores the later ones. Colocations therefore
  // apply in this order: higher priority of the dependent, mandatory before optional, constraint ID.
  std::vector<ColocationIndex> order;
  order.reserve(cluster.colocations.size());
  for (const auto c : cluster.colocations.indexes()) order.push_back(c);
  const auto key = [&](ColocationIndex c) {
    const auto& colocation = cluster.colocations[c];
    return std::tuple(-cluster.resources[top_of(cluster, colocation.dependent)].options.priority,
                      !is_mandatory(colocation));
  };
  std::stable_sort(order.begin(), order.end(), [&](ColocationIndex a, ColocationIndex b) { return key(a) < key(b); });
  for (const auto c : order) {
    dependents_[cluster.colocations[c].primary].push_back(c);
    primaries_[cluster.colocations[c].dependent].push_back(c);
  }
}

}  // namespace relevo::scheduler

// Adds, subtracts and compares the utilization attributes of nodes and resources.
#include "resmgr/scheduler/placement/node_usage.hpp"

#include <algorithm>
#include <cstdint>
#include <limits>

namespace relevo::scheduler {
namespace {

/// Returns the value of a utilization attribute, or 0 if it is not defined.
int amount_of(const Utilization& amounts, std::string_view name) {
  const auto at = std::find_if(amounts.begin(), amounts.end(), [&](const auto& a) { return a.first == name; });
  return at != amounts.end() ? at->second : 0;
}

/// Limits a value to the range of int.
int saturated_amount(std::int64_t amount) {
  return static_cast<int>(
      std::clamp<std::int64_t>(amount, std::numeric_limits<int>::min(), std::numeric_limits<int>::max()));
}

/// Subtracts `used` from `from`. An attribute that `from` does not define stays undefined.
void subtract_utilization(Utilization& from, const Utilization& used) {
  for (const auto& entry : used) {
    const auto at = std::find_if(from.begin(), from.end(), [&](const auto& a) { return a.first == entry.first; });
    if (at != from.end()) at->second = saturated_amount(std::int64_t{at->second} - entry.second);
  }
}

}  // namespace

void add_utilization(Utilization& to, const Utilization& more) {
  for (const auto& entry : more) {
    const auto at = std::find_if(to.begin(), to.end(), [&](const auto& a) { return a.first == entry.first; });
    if (at != to.end())
      at->second = saturated_amount(std::int64_t{at->second} + entry.second);
    else
      to.push_back(entry);
  }
}

NodeUsage::NodeUsage(const ClusterState& cluster)
    : nodes_(cluster.nodes.size()), limits_placement_(cluster.options.strategy != Strategy::plain) {
  for (const auto n : cluster.nodes.indexes()) nodes_[n].free = cluster.nodes[n].capacity;
}

bool NodeUsage::fits(NodeIndex node, const Utilization& needed) const {
  if (!limits_placement_) return true;
  return std::all_of(needed.begin(), needed.end(),
                     [&](const auto& n) { return n.second <= amount_of(nodes_[node].free, n.first); });
}

bool NodeUsage::fits_beside_reserved(NodeIndex node, const Utilization& needed) const {
  if (!limits_placement_) return true;
  return std::all_of(needed.begin(), needed.end(), [&](const auto& n) {
    return std::int64_t{n.second} + amount_of(nodes_[node].reserved, n.first) <= amount_of(nodes_[node].free, n.first);
  });
}

int NodeUsage::compare_free(NodeIndex a, NodeIndex b) const {
  const auto &x = nodes_[a].free, &y = nodes_[b].free;
  int points = 0;
  for (const auto& [name, amount] : x) points += amount > amount_of(y, name) ? 1 : amount < amount_of(y, name) ? -1 : 0;
  for (const auto& [name, amount] : y)
    if (std::none_of(x.begin(), x.end(), [&](const auto& other) { return other.first == name; }))
      points += amount > 0 ? -1 : amount < 0 ? 1 : 0;
  return points;
}

void NodeUsage::occupy(NodeIndex node, const Utilization& used) {
  ++nodes_[node].load;
  subtract_utilization(nodes_[node].free, used);
}

void NodeUsage::reserve(NodeIndex node, const Utilization& used) { add_utilization(nodes_[node].reserved, used); }

void NodeUsage::occupy_reserved(NodeIndex node, const Utilization& used) {
  subtract_utilization(nodes_[node].reserved, used);
  occupy(node, used);
}

}  // namespace relevo::scheduler

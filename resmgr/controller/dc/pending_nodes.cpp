// Measures how long each host has been in the Totem ring without joining the cluster.
#include "resmgr/controller/dc/pending_nodes.hpp"

#include <algorithm>

namespace relevo::controller {

void PendingNodes::observe(const Replica& replica, Instant now) {
  if (const auto& members = replica.ring().members; members != ring_) {
    for (const auto node : members)
      if (was_acting_ && !std::ranges::binary_search(ring_, node)) since_.emplace(node, now);
    ring_ = members;
  }
  was_acting_ = !ring_.empty() && replica.may_act();
  std::erase_if(since_,
                [&](const auto& entry) { return !replica.is_in_ring(entry.first) || replica.is_member(entry.first); });
}

std::vector<NodeId> PendingNodes::take_overdue(const Replica& replica, Instant now) {
  std::vector<NodeId> overdue;
  for (const auto& [node, since] : since_)
    if (replica.may_fence_pending_node(node) && now >= since + replica.option("node-pending-timeout"))
      overdue.push_back(node);
  for (const auto node : overdue) since_.erase(node);
  return overdue;
}

}  // namespace relevo::controller

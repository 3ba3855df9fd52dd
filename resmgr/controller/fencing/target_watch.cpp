// Starts and ends the watch of each node.
#include "resmgr/controller/fencing/target_watch.hpp"

namespace relevo::controller {

void TargetWatch::update(const Replica& replica, const groups::Member& self) {
  for (const auto& [node, name] : replica.names()) {
    // The DC asks for the power status, and the oldest other member carries out a fence.
    const bool is_target = node != self.node && (replica.is_being_fenced(name) || replica.is_unclean(node));
    if (is_target && (replica.leader() == self || replica.fencer_of(name) == self))
      signs_.try_emplace(node);
    else
      signs_.erase(node);
  }
  std::erase_if(signs_, [&](const auto& entry) { return !replica.names().contains(entry.first); });
}

std::vector<NodeId> TargetWatch::watched() const {
  std::vector<NodeId> nodes;
  nodes.reserve(signs_.size());
  for (const auto& [node, signs] : signs_) nodes.push_back(node);
  return nodes;
}

void TargetWatch::on_sign(const SignOfLife& sign, Instant now) {
  if (const auto known = signs_.find(sign.node); known != signs_.end()) known->second.add(sign, now);
}

fencer::SignsOfLife TargetWatch::signs_of(NodeId node) const {
  const auto known = signs_.find(node);
  return known != signs_.end() ? known->second : fencer::SignsOfLife{};
}

}  // namespace relevo::controller

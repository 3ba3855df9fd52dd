// Decides which absent nodes need the wait, and how long it lasts.
#include "resmgr/controller/dc/unobserved_nodes.hpp"

#include <algorithm>

#include "resmgr/controller/local/grace_period.hpp"

namespace relevo::controller {
namespace {

/// Returns whether the record of a stopped node holds although this partition has not watched that node.
bool stays_stopped(const Replica& replica, NodeId node) {
  const auto uuid = replica.uuid_of(node);
  // A process that has just started cannot tell a node that has long been off from one that was just cut off.
  if (!has_standing(replica.cib(), uuid) || standing(replica.cib(), uuid) != Standing::left) return false;
  // The node can have returned and got the arbiter's vote. With fencing, rule P2 has then ended the record.
  return replica.is_fencing_enabled() || !replica.can_minority_act();
}

}  // namespace

void UnobservedNodes::begin(const Replica& replica, Instant now) {
  since_ = now;
  awaits_quorum_ = !replica.quorum().quorate;
  nodes_.clear();
  for (const auto& [node, name] : replica.names())
    if (!replica.is_member(node)) nodes_.insert(node);
}

Instant UnobservedNodes::end_of(const Replica& replica, const FailureGrace& grace, NodeId node) const {
  if (!replica.names().contains(node) || stays_stopped(replica, node)) return {};
  auto wait = replica.guard_time();
  // A node in the Totem ring may have lost its resource manager a moment ago, which then still has to probe.
  if (replica.is_in_ring(node)) wait = std::max(wait, replica.process_grace());
  // A node that loses quorum keeps its resources for the grace period. A node with a newer CIB may have enabled
  // fencing, and then has that period although this CIB does not show it.
  const bool may_be_ahead =
      replica.names().size() > 2 ? replica.quorum().device_configured : replica.peer_that_may_be_ahead() == node;
  const bool has_grace = grace_applies(grace, replica) || may_be_ahead;
  return since_ + wait + (has_grace ? grace.total : Duration::zero());
}

std::set<std::string> UnobservedNodes::waiting(const Replica& replica, const FailureGrace& grace, Instant now) const {
  std::set<std::string> names;
  for (const auto node : nodes_)
    if (now < end_of(replica, grace, node)) names.insert(replica.name_of(node));
  return names;
}

std::optional<Instant> UnobservedNodes::next_end(const Replica& replica, const FailureGrace& grace, Instant now) const {
  std::optional<Instant> next;
  for (const auto node : nodes_)
    if (const auto end = end_of(replica, grace, node); now < end) next = std::min(next.value_or(end), end);
  return next;
}

}  // namespace relevo::controller

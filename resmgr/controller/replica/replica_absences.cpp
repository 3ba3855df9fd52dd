// Decides for how long the replicated state may say that an absent node holds nothing.
// docs/internals/safety.md states the rules that this file cites.
#include <algorithm>

#include "resmgr/controller/replica/replica.hpp"
#include "resmgr/history/resource_state.hpp"

namespace relevo::controller {
namespace {

/// Returns whether a partition can have quorum with half of the nodes or fewer, while another one has none.
///
/// A majority shares a member with every earlier majority, and that member brings the newer state. These partitions
/// have no such guarantee.
bool can_minority_act(const QuorumView& quorum) {
  return quorum.device_configured || quorum.auto_tie_breaker || quorum.last_man_standing;
}

bool shows_active_resource(op_history::NodeHistory history) {
  for (const auto resource : history.resources())
    if (op_history::may_be_active(resource)) return true;
  return false;
}

}  // namespace

bool Replica::can_absence_expire(NodeId node) const {
  if (quorum_.quorate || !can_minority_act(quorum_) || level() < expiring_proofs_level) return false;
  // Without fencing, a lost node counts as stopped too, and the history of its resources would no longer block them.
  if (!is_fencing_enabled()) return false;
  // A node in the Totem ring shares this partition's lack of quorum. Its proof expires when it leaves the ring.
  const auto uuid = uuid_of(node);
  return !is_in_ring(node) && has_standing(cib_, uuid) && standing(cib_, uuid) == Standing::left;
}

std::vector<NodeId> Replica::expired_absences() const {
  // Rule P2. While the arbiter's vote is in doubt, no other partition gets it.
  std::vector<NodeId> expired;
  for (const auto& [node, name] : names_)
    if (!quorum_.in_doubt && can_absence_expire(node)) expired.push_back(node);
  return expired;
}

bool Replica::expire_absence(NodeId node) {
  if (!can_absence_expire(node)) return false;
  mark(node, Standing::lost);
  touch();
  return true;
}

Departures Replica::departures() const {
  Departures known{ring_.ring, {}};
  // Rule P3. A new process cannot know whether quorum was lost while no process ran.
  if (!may_act() || can_minority_act(quorum_)) return known;
  // The new process would accept changes, although the absent node may have a newer configuration than its disk.
  const auto has_failed_disk = [this](const groups::Member& member) { return disk_trouble(member.node).has_value(); };
  if (peer_that_may_be_ahead() || std::ranges::any_of(seniority_, has_failed_disk)) return known;
  for (const auto& [node, name] : names_) {
    const auto uuid = uuid_of(node);
    if (is_in_ring(node) || !has_standing(cib_, uuid) || standing(cib_, uuid) != Standing::left) continue;
    // The history is not saved, and only it keeps such a resource from starting elsewhere.
    if (!shows_active_resource(history().node(uuid))) known.nodes.push_back(node);
  }
  return known;
}

void Replica::restore_departures(const Departures& saved) {
  // Rule P3. A node that has returned in the meantime has changed the ring.
  if (saved.ring != ring_.ring) return;
  for (const auto node : saved.nodes)
    if (names_.contains(node) && !has_standing(cib_, uuid_of(node))) mark(node, Standing::left);
}

void Replica::on_left_behind() {
  if (!left_behind_in_) left_behind_in_ = ring_.ring;
  if (currency_ == Currency::shared) currency_ = Currency::unknown;
}

}  // namespace relevo::controller

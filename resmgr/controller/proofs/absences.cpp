// Records that an absent node holds nothing, and decides for how long the replicated state may say so.
// docs/internals/safety.md states the rules that this file cites.
#include <algorithm>

#include "common/base/assert.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/controller/replica/migrations.hpp"
#include "resmgr/controller/replica/replica.hpp"
#include "resmgr/history/resource_state.hpp"
#include "resmgr/model/unfencing_attributes.hpp"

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

bool Replica::has_incomplete_history(NodeId node) const {
  const auto uuid = uuid_of(node);
  return (!recorded_arrivals(cib_, uuid).empty() ||
                                              attributes::transient(cib_, uuid, model::unknown_resources_attribute));
}

bool Replica::has_running_arrival(NodeId node) const {
  return std::ranges::any_of(recorded_arrivals(cib_, uuid_of(node)),
                             [this](const auto& arrival) { return is_migration_running(history(), arrival.first); });
}

// Rule P5. The agent of a stalled or lost source can reach the target after its reboot. The device may have acted at
// any time between the dispatch and the outcome, so it does not matter which of the two fences succeeds first.
void Replica::flag_fences_during_migration() {
  for (const auto& [node, name] : names_) {
    auto* entry = fences_.pending(name);
    if (entry == nullptr || !entry->dispatched) continue;
    for (const auto& [resource, source] : recorded_arrivals(cib_, uuid_of(node)))
      if (const auto id = node_of(source); !(id && is_member(*id)) && is_migration_running(history(), resource))
        entry->overlaps_migration = true;
  }
}

bool Replica::was_fenced_too_early(NodeId node) const {
  // A second fence by a watchdog would prove nothing, so the record stays until the node rejoins or is confirmed.
  if (is_member(node) || has_watchdog()) return false;
  return standing(cib_, uuid_of(node)) == Standing::left && has_incomplete_history(node) && !has_running_arrival(node);
}

Replica::Evidence Replica::evidence_of(FenceEntry& entry, NodeId node, bool self_fenced) const {
  if (has_running_arrival(node)) entry.overlaps_migration = true;
  // A node that has rebooted without its cluster services has no armed watchdog, and reads no SBD slot.
  if (self_fenced && has_incomplete_history(node)) {
    const auto& entries = fences_.entries();
    const auto previous = std::find_if(entries.rbegin(), entries.rend(), [&](const FenceEntry& other) {
      return other.number < entry.number && other.record.target == entry.record.target &&
             other.record.state == model::FenceState::success;
    });
    if (previous != entries.rend() && previous->overlaps_migration) entry.overlaps_migration = true;
  }
  return entry.overlaps_migration ? Evidence::fenced_during_migration : Evidence::fenced;
}

void Replica::reset_attributes(const std::string& uuid) {
  // Rule P5. A node that has rebooted knows of a migration to it only from this record.
  clear_transient_except_arrivals(cib_, uuid);
}

void Replica::mark(NodeId node, Standing standing) {
  RELEVO_ASSERT(standing != Standing::left, "node {} counts as stopped without evidence", node);
  const auto uuid = uuid_of(node);
  set_standing(cib_, uuid, name_of(node), standing);
  flag_fences_during_migration();
  if (standing != Standing::lost) return;
  // Rule P8. Without fencing, only this list shows what a node in maintenance mode may keep running.
  const auto erased = attributes::transient(cib_, uuid, model::erased_history_attribute);
  reset_attributes(uuid);
  if (erased) attributes::set_transient(cib_, uuid, model::erased_history_attribute, *erased);
  cancel_unfencing_of_others(node);
}

// Rule P9. Both of two nodes keep quorum, so the lost node may fence this one and take over. The next plan decides
// whether the unfencing must wait.
void Replica::cancel_unfencing_of_others(NodeId lost) {
  if (!quorum_.two_node || seniority_.size() != 1 || seniority_.front().node == lost) return;
  const auto name = name_of(seniority_.front().node);
  const auto* entry = fences_.pending(name);
  if (entry == nullptr || !entry->planned || !entry->is_pending_unfencing()) return;
  cancelled_fences_.push_back({name, CancelledFence::Cause::peer_lost});
  fences_.cancel(entry->number);
}

const FenceEntry* Replica::failed_unfencing(const std::string& target) const {
  const auto& entries = fences_.entries();
  const auto last = std::find_if(entries.rbegin(), entries.rend(), [&](const FenceEntry& entry) {
    return entry.record.target == target && entry.record.action == "on";
  });
  const auto node = node_of(target);
  if (last == entries.rend() || last->record.state != model::FenceState::failed || !node) return nullptr;
  // The node's history cannot show that it holds nothing, because a cleanup may have erased it.
  return standing(cib_, uuid_of(*node)) != Standing::left ? &*last : nullptr;
}

// Rule P9. These entries are the only record that an `on` may still be running. A member kills such an agent itself.
std::vector<std::uint64_t> Replica::unfencings_that_delay_a_fence() const {
  std::vector<std::uint64_t> numbers;
  for (const auto& entry : fences_.entries()) {
    const auto node = node_of(entry.record.target);
    if (node && !is_member(*node) && failed_unfencing(entry.record.target) == &entry) numbers.push_back(entry.number);
  }
  return numbers;
}

void Replica::mark_stopped(NodeId node, Evidence evidence) {
  const auto uuid = uuid_of(node);
  // Only a fence overrules what the cluster knows about a node.
  RELEVO_ASSERT(evidence != Evidence::left_cleanly || !has_incomplete_history(node), "rules P5 and P6: node {}", node);
  const bool is_first_knowledge = evidence == Evidence::never_started || evidence == Evidence::saved_departure;
  RELEVO_ASSERT(!is_first_knowledge || !has_standing(cib_, uuid), "rule P3: node {}", node);
  set_standing(cib_, uuid, name_of(node), Standing::left);
  if (evidence == Evidence::fenced_during_migration)
    reset_attributes(uuid);
  else
    attributes::clear_transient(cib_, uuid);
}

Standing Replica::depart(const groups::Departure& departure) {
  const auto node = departure.member.node;
  std::erase(seniority_, departure.member);
  auto now = Standing::left;
  if (fences_.take_departure_pending(name_of(node))) {
    // The outcome of the fence has already decided whether the record of a migration stays.
    const bool has_record = standing(cib_, uuid_of(node)) == Standing::left && has_incomplete_history(node);
    mark_fenced(node, has_record ? Evidence::fenced_during_migration : Evidence::fenced);
  } else if (departure.reason == groups::Reason::leave && !has_incomplete_history(node)) {
    // Rules P5 and P6. A shutdown can end while a resource is still migrating to the node, or before its probes.
    mark_stopped(node, Evidence::left_cleanly);
  } else {
    const bool is_host_up = departure.reason == groups::Reason::process_down && is_in_ring(node);
    now = is_host_up ? Standing::process_gone : Standing::lost;
    mark(node, now);
  }
  touch();
  refresh_rights();
  refresh_attributes();
  return now;
}

void Replica::accept_departure_during_sync(const groups::Member& member) {
  const auto node = member.node;
  // After it has announced its shutdown, a process starts nothing, so the history shows every resource that it may
  // have left running.
  if (!is_shutting_down(node)) return;
  if (history().node(uuid_of(node)).has_pending() || has_incomplete_history(node)) return;
  std::erase(seniority_, member);
  mark_stopped(node, Evidence::left_cleanly);
}

void Replica::mark_fenced(NodeId node, Evidence evidence) {
  // The halves of a two-node cluster have no member in common, so normally neither raises the lineage. The winner of
  // the fence race may: a peer that was in sync has acknowledged no change since the split (see unfenced_peer()), so
  // nothing is lost if this configuration outranks the peer's. That does not hold for a peer that was never seen,
  // whose configuration may be newer, or for a peer that can still win the race.
  const bool wins_race = quorum_.two_node && has_standing(cib_, uuid_of(node));
  if (wins_race && !still_fencing_peer_ && !unseen_peer_ && in_sync_ && !is_in_ring(node))
    lineage_ = std::max(lineage_, ring_.ring.seq);
  // The scheduler recovers the node's resources once the node is cleanly down and has no operation history.
  mark_stopped(node, evidence);
  history().erase(uuid_of(node));
  orphaned_.erase(node);
}

bool Replica::can_absence_expire(NodeId node) const {
  // Without fencing, a lost node counts as stopped too, and the history of its resources would no longer block them.
  if (!is_fencing_enabled()) return false;
  if (was_fenced_too_early(node)) return true;
  if (quorum_.quorate || !can_minority_act(quorum_)) return false;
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
  Departures known{ring_.ring, {}, can_minority_act(quorum_)};
  if (!may_act()) return known;
  // The new process would accept changes, although the absent node may have a newer configuration than its disk.
  const auto has_failed_disk = [this](const groups::Member& member) { return disk_trouble(member.node).has_value(); };
  if (peer_that_may_be_ahead() || std::ranges::any_of(seniority_, has_failed_disk)) return known;
  for (const auto& [node, name] : names_) {
    const auto uuid = uuid_of(node);
    if (is_in_ring(node) || !has_standing(cib_, uuid) || standing(cib_, uuid) != Standing::left) continue;
    // The history is not saved, and only it keeps such a resource from starting elsewhere.
    if (!shows_active_resource(history().node(uuid)) && !has_incomplete_history(node)) known.nodes.push_back(node);
  }
  return known;
}

void Replica::restore_departures(const Departures& saved, bool has_kept_quorum) {
  // Rule P3. A node that has returned in the meantime has changed the ring. Rule P2 must also hold for the time in
  // which no process ran, and only the membership daemon knows about that time.
  if (saved.ring != ring_.ring || (saved.end_with_quorum && !has_kept_quorum)) return;
  for (const auto node : saved.nodes)
    if (names_.contains(node) && !has_standing(cib_, uuid_of(node))) mark_stopped(node, Evidence::saved_departure);
}

// Detects a process that continues alone, although the other of two nodes may have acknowledged changes while this
// process was down, disconnected or left out of a sync. Fencing the peer does not bring them here (rule P7).
void Replica::track_unseen_peer() {
  if (seniority_.size() > 1 || (unseen_peer_ && !names_.contains(*unseen_peer_))) unseen_peer_.reset();
  if (in_sync_ && seniority_.size() > 1) {
    left_behind_in_.reset();
    unranked_epochs_ = 0;
  }
  if (seniority_.size() > 1 || !quorum_.quorate || quorum_.ring != ring_.ring || unseen_peer_) return;
  if (!is_fencing_enabled()) return;
  const bool is_ring_split = quorum_.members.size() == 1;
  if (!is_ring_split && !(in_sync_ && established_)) return;
  for (const auto& [node, name] : names_)
    if (!is_member(node) && may_have_missed_changes_of(node) && may_have_fence_device(seniority_.front().node))
      unseen_peer_ = node;
  left_behind_in_.reset();
}

bool Replica::may_have_missed_changes_of(NodeId peer) const {
  // With an arbiter, peer_that_may_be_ahead() covers a peer outside the Totem ring.
  if (quorum_.device_configured) return votes_of_nodes() == 2 && is_in_ring(peer) && currency_ == Currency::unknown;
  // Without wait_for_all, or after `pcs quorum unblock`, the administrator has chosen to start without the peer.
  if (!quorum_.two_node || !quorum_.wait_for_all || was_unblocked_) return false;
  if (is_in_ring(peer)) return left_behind_in_.has_value();
  // If the lineage equals the number of this ring, the previous process has won the fence race in it.
  if (lineage_ == ring_.ring.seq) return false;
  // A peer that was already absent in this ring cannot have acknowledged anything since.
  return !has_standing(cib_, uuid_of(peer)) || left_behind_in_.value_or(ring_.ring) != ring_.ring;
}

void Replica::on_left_behind() {
  if (!left_behind_in_) left_behind_in_ = ring_.ring;
  // A peer in the Totem ring may have loaded this state, and can then continue alone.
  if (currency_ == Currency::shared || ring_.members.size() > 1) currency_ = Currency::unknown;
}

}  // namespace relevo::controller

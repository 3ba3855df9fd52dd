// Applies departures and fences to the table of nodes, and relates them to the fence history.
// docs/internals/safety.md states the rules that this file cites.
#include <algorithm>

#include "common/message/codes/controller.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/cib/configuration_only.hpp"
#include "resmgr/controller/replica/migrations.hpp"
#include "resmgr/controller/replica/replica.hpp"

namespace relevo::controller {

// Rule P5. The agent of a stalled or lost source can reach the target after its reboot. The device may have acted at
// any time between the dispatch and the outcome, so it does not matter which of the two fences succeeds first.
void Replica::flag_fences_during_migration() {
  for (const auto& [node, name] : names()) {
    auto* entry = fences_.pending(name);
    if (entry == nullptr || !entry->dispatched) continue;
    for (const auto& [resource, source] : recorded_arrivals(cib(), uuid_of(node)))
      if (const auto id = node_of(source); !(id && is_member(*id)) && is_migration_running(history(), resource))
        entry->overlaps_migration = true;
  }
}

Evidence Replica::evidence_of(FenceEntry& entry, NodeId node, bool self_fenced) const {
  if (nodes_.has_running_arrival(cib_, node)) entry.overlaps_migration = true;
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

void Replica::mark(NodeId node, Standing standing) {
  nodes_.mark_absent(cib_, node, standing);
  flag_fences_during_migration();
  if (standing == Standing::lost) cancel_unfencing_of_others(node);
}

// Rule P9. Both of two nodes keep quorum, so the lost node may fence this one and take over. The next plan decides
// whether the unfencing must wait.
void Replica::cancel_unfencing_of_others(NodeId lost) {
  if (!quorum().two_node || seniority().size() != 1 || seniority().front().node == lost) return;
  const auto name = name_of(seniority().front().node);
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
  return standing(cib(), uuid_of(*node)) != Standing::left ? &*last : nullptr;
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

Standing Replica::depart(const groups::Departure& departure) {
  const auto node = departure.member.node;
  nodes_.remove_member(departure.member);
  auto now = Standing::left;
  if (fences_.take_departure_pending(name_of(node))) {
    // The outcome of the fence has already decided whether the record of a migration stays.
    const bool has_record = standing(cib(), uuid_of(node)) == Standing::left && has_incomplete_history(node);
    mark_fenced(node, has_record ? Evidence::fenced_during_migration : Evidence::fenced);
  } else if (departure.reason == groups::Reason::leave && !has_incomplete_history(node)) {
    // Rules P5 and P6. A shutdown can end while a resource is still migrating to the node, or before its probes.
    nodes_.mark_stopped(cib_, node, Evidence::left_cleanly);
  } else {
    const bool is_host_up = departure.reason == groups::Reason::process_down && is_in_ring(node);
    now = is_host_up ? Standing::process_gone : Standing::lost;
    mark(node, now);
  }
  cib_.touch();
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
  nodes_.remove_member(member);
  nodes_.mark_stopped(cib_, node, Evidence::left_cleanly);
}

void Replica::mark_fenced(NodeId node, Evidence evidence) {
  if (two_nodes_.wins_by_fencing(view(), node)) cib_.raise_lineage(ring().ring.seq);
  // The scheduler recovers the node's resources once the node is cleanly down and has no operation history.
  nodes_.mark_stopped(cib_, node, evidence);
  history().erase(uuid_of(node));
  nodes_.set_orphaned(node, false);
}

std::vector<NodeId> Replica::expired_absences() const {
  // Rule P2. While the arbiter's vote is in doubt, no other partition gets it.
  std::vector<NodeId> expired;
  for (const auto& [node, name] : names())
    if (!quorum().in_doubt && nodes_.has_expired_evidence(cib_, partition_, node)) expired.push_back(node);
  return expired;
}

bool Replica::expire_absence(NodeId node) {
  if (!nodes_.has_expired_evidence(cib_, partition_, node)) return false;
  mark(node, Standing::lost);
  cib_.touch();
  return true;
}

Departures Replica::departures() const {
  Departures known{ring().ring, {}, partition_.can_minority_act()};
  if (!may_act()) return known;
  // The new process would accept changes, although the absent node may have a newer configuration than its disk.
  const auto has_failed_disk = [this](const groups::Member& member) { return disk_trouble(member.node).has_value(); };
  if (peer_that_may_be_ahead() || std::ranges::any_of(seniority(), has_failed_disk)) return known;
  known.nodes = nodes_.nodes_without_resources(cib_, partition_);
  return known;
}

void Replica::restore_departures(const Departures& saved, bool has_kept_quorum) {
  // Rule P3. A node that has returned in the meantime has changed the ring. Rule P2 must also hold for the time in
  // which no process ran, and only the membership daemon knows about that time.
  if (saved.ring != ring().ring || (saved.end_with_quorum && !has_kept_quorum)) return;
  for (const auto node : saved.nodes)
    if (names().contains(node) && !has_standing(cib(), uuid_of(node)))
      nodes_.mark_stopped(cib_, node, Evidence::saved_departure);
}

std::optional<NodeId> Replica::absent_peer() const {
  if (names().size() != 2 || ring().members.size() != 1 || !partition_.is_alone() || !is_quorum_current())
    return std::nullopt;
  const auto first = names().begin()->first;
  const auto peer = first != ring().members.front() ? first : names().rbegin()->first;
  return is_member(peer) ? std::nullopt : std::optional(peer);
}

bool Replica::is_known_stopped(NodeId node) const {
  return nodes_.standing_of(cib_, node) == Standing::left && !has_incomplete_history(node);
}

std::string Replica::node_state_text(NodeId node) const {
  return xml::print(attributes::node_state(cib(), uuid_of(node)), xml::Style::compact);
}

bool Replica::resume_alone(const LoneRecord& record) {
  const auto peer = record.peer;
  // The disk may lack the changes that the peer had brought, if the previous process died before it had stored them.
  two_nodes_.resume(partition_, peer, record.newest_since && cib().version() >= *record.newest_since);
  const auto known = nodes_.standing_of(cib_, peer);
  if (record.peer_state.empty() || known == Standing::left) return false;
  // A new process also needs the peer's history, which blocks the resources that the peer has left running.
  if (!known) {
    pugi::xml_document saved;
    if (!saved.load_string(record.peer_state.c_str())) return false;
    cib_.document().section("status").append_copy(saved.first_child());
    cib_.reindex();
  }
  nodes_.mark_stopped(cib_, peer, Evidence::same_tenure);
  cib_.touch();
  return true;
}

Status Replica::check_unclean_nodes_kept(const Request& request) const {
  if (const auto* cleanup = std::get_if<CleanupRequest>(&request))
    if (const auto node = node_of(cleanup->node); node && is_unclean(*node))
      return fail(ErrorKind::invalid, msg::controller::node_is_unclean(cleanup->node));
  const auto* apply = std::get_if<ApplyRequest>(&request);
  if (apply == nullptr || !nodes_.has_unclean_node(cib_)) return {};
  // A change that cannot be applied gets its error when it is ordered.
  const auto tried = cib::try_change(cib(), apply->change);
  return tried ? check_unclean_nodes_kept(tried->document, !cib::ignores_status(apply->change)) : Status{};
}

}  // namespace relevo::controller

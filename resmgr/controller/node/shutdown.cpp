// Announces a shutdown, falls back to a local stop, and tells the daemon to exit.
// Resources that are unmanaged or in maintenance mode keep running.
#include "resmgr/controller/node/shutdown.hpp"

#include <algorithm>
#include <utility>

#include "common/base/assert.hpp"
#include "common/message/codes/controller.hpp"
#include "common/message/codes/event.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/controller/node/safe_mode.hpp"
#include "resmgr/controller/replica/history.hpp"
#include "resmgr/controller/replica/status.hpp"
#include "resmgr/history/resource_state.hpp"
#include "resmgr/model/ocf.hpp"

namespace relevo::controller {
namespace {
/// A shutdown gives up after this many failed attempts of the local stop.
constexpr int max_stop_attempts = 3;
/// The withdrawal of a watchdog promise takes one round trip and one disk write, unless too few nodes are online.
constexpr auto withdrawal_time = std::chrono::seconds(3);
/// A cycle of the witness takes five requests and two disk writes.
constexpr auto witness_time = std::chrono::seconds(10);
/// The DC evaluates date rules by its own clock, which may be behind that of this node.
constexpr auto replan_time = std::chrono::seconds(5);
/// No operation is pending between two steps of a working transition either, but only for a moment.
constexpr auto stuck_time = std::chrono::seconds(5);

bool has_node_with(const Replica& replica, Standing wanted) {
  for (const auto& state : replica.cib().section("status").children("node_state"))
    if (standing(replica.cib(), xml::attribute_or(state, "id")) == wanted) return true;
  return false;
}

/// Without quorum, the DC cannot declare a node lost whose resource manager has died, and therefore never becomes idle.
bool waits_for_quorum(const Replica& replica) {
  return !replica.may_act() && has_node_with(replica, Standing::process_gone);
}

/// A DC that repeats a failing fence does not become idle either, and a stop can be ordered after that fence.
bool waits_for_fence(const Replica& replica) {
  return replica.is_fencing_enabled() && has_node_with(replica, Standing::lost) &&
         std::ranges::none_of(replica.seniority(), [&](const auto& member) {
           return has_pending(replica.cib(), replica.uuid_of(member.node));
         });
}

/// A resource whose monitor has found it stopped is no longer active here, but the DC still expects its stop.
/// That also applies after the DC has cleared the failure, because the history then shows a running resource.
bool awaits_recovery(op_history::ResourceEntries resource, const NodeView& node) {
  return op_history::has_failed_last(resource) ||
         (op_history::certainly_active(resource) && !node.local.is_active(std::string(resource.id())));
}

bool has_unresolved_failure(const NodeView& node) {
  for (const auto resource : node.replica.history().node(node.uuid()).resources())
    if (awaits_recovery(resource, node)) return true;
  return false;
}

/// Makes the local stop include the failed resources. Without their stop, the node would be fenced after it has left.
/// Returns whether it has added any.
bool assume_failed_resources_active(StopDuty::Scope scope, const NodeView& node, LocalHistory& history, WallTime now) {
  if (scope == StopDuty::Scope::active || !has_unresolved_failure(node)) return false;
  // Safe mode does not evaluate the configuration. It has only the previous process's list of unmanaged resources, and
  // that list lacks the ones that were stopped.
  const auto management = node.in_safe_mode ? Management{} : read_management(node.local_view(now));
  const bool skips_stopped = node.in_safe_mode && may_be_unmanaged(node.replica.cib());
  const bool may_block_any = node.in_safe_mode && may_block_on_failure(node.replica.cib());
  bool has_added = false;
  for (const auto resource : node.replica.history().node(node.uuid()).resources()) {
    const std::string name(resource.id());
    if (!awaits_recovery(resource, node) || history.is_active(name)) continue;
    if (!management.is_managed(name) || node.unmanaged.contains(name)) continue;
    if ((may_block_any || management.blocked.contains(name)) && scope != StopDuty::Scope::blocked) continue;
    const auto* last = history.last_result(name);
    if (last == nullptr) continue;
    // A live migration to this node does not replace the last result.
    const bool is_stopped = last->operation.task == "stop" || (skips_stopped && last->rc == model::ocf_not_running);
    if (is_stopped && !op_history::may_have_arrived(resource)) continue;
    auto start = last->operation;
    start.task = "start";  // a stopped resource needs no demotion
    history.assume_active(start);
    has_added = true;
  }
  return has_added;
}

/// Returns whether the other node of a cluster with a witness is shutting down too, and is running an operation.
bool is_peer_stopping(const NodeView& node) {
  const auto& replica = node.replica;
  return replica.quorum().witness && std::ranges::any_of(replica.seniority(), [&](const auto& member) {
           return member.node != node.id() && replica.is_shutting_down(member.node) &&
                  has_pending(replica.cib(), replica.uuid_of(member.node));
         });
}

/// A DC that plans without quorum must learn of the shutdown too. It would otherwise restart what the node stops, and
/// fence the node for the operations that this interrupts.
bool has_planning_dc(const Shutdown::Conditions& conditions, const NodeView& node) {
  const auto& replica = node.replica;
  const bool plans = replica.may_act() || (!replica.quorum().quorate && !replica.stops_without_quorum());
  return node.membership.is_connected() && node.sync.is_synced() && plans && !conditions.is_waiting_dc &&
         !is_dc_in_safe_mode(replica);
}

bool is_in_sync_round(const NodeView& node) {
  return node.membership.is_connected() && node.sync.was_synced() && node.sync.is_round_due();
}

/// Returns whether the cluster can still probe this node, or complete a migration to it.
bool can_be_probed(const ShutdownFacts& facts) {
  return (facts.can_hand_over && facts.has_quorum) || facts.awaits_sync;
}
}  // namespace

Shutdown::DcProgress Shutdown::follow_dc(bool can_hand_over, const NodeView& node, Turn& turn) {
  const auto& replica = node.replica;
  const bool is_announced = can_hand_over && replica.is_shutting_down(node.id());
  if (can_hand_over && !is_announced && !std::exchange(has_sent_announcement_, true))
    node.send(NodeShutdown{node.id(), turn.wall}, turn);
  // A date rule ends a maintenance window without any message, so the cluster still counts as idle. A local stop would
  // run beside the DC's next plan, and every operation would run twice.
  if (node.unmanaged.size() < std::exchange(unmanaged_count_, node.unmanaged.size()))
    replan_ends_ = turn.now + replan_time;
  // A node that left with its resources after the whole time would be fenced.
  if (turn.now <= *began_ + replica.option("shutdown-escalation") / 2 || !waits_for_fence(replica))
    stuck_at_ = turn.now + stuck_time;
  // A fence that is in progress may yet succeed, unless it is suspended for lack of quorum.
  const bool is_fencing = replica.may_fence() && replica.fences().has_pending();
  return {.is_announced = is_announced,
          .is_finished = (replica.is_idle() && turn.now >= replan_ends_) || waits_for_quorum(replica),
          .is_stuck = turn.now >= stuck_at_ && !is_fencing};
}

/// Rule 6. Once the node has left, its history is all that the cluster knows about it.
bool Shutdown::is_recorded(const ShutdownFacts& facts, DcProgress dc, const NodeView& node,
                           LocalHistory& history) const {
  // A sync can begin just before the departure. Its image must then show the announcement and every result.
  if (is_in_sync_round(node) || (node.membership.is_connected() && facts.is_synced && undelivered_result_))
    return false;
  if (!dc.is_announced) return !facts.can_hand_over;
  if (has_pending(node.replica.cib(), node.uuid())) return false;
  // The history shows a failed resource as active until its recovery. A node that is stuck has stopped its failed
  // resources itself, so only those that it must not stop can remain.
  return dc.is_finished || dc.is_stuck || (history.unsettled().empty() && !has_unresolved_failure(node));
}

Shutdown::Phase Shutdown::current_phase(const ShutdownFacts& facts, DcProgress dc, const Conditions& conditions,
                                        const NodeView& node, LocalHistory& history, Instant now) {
  // The wait bridges two operations of the peer.
  if (facts.can_hand_over && is_peer_stopping(node)) peer_stops_until_ = now + std::chrono::seconds(1);
  const auto drained_at = std::exchange(drained_at_, std::nullopt).value_or(now);
  if (node.has_to_stop() || !history.is_quiet()) return Phase::stopping;
  // Rules P5 and P6 in docs/internals/safety.md: the history must show every resource that stays here.
  const bool is_incomplete = conditions.has_arrivals || node.replica.has_incomplete_history(node.id());
  if (!is_recorded(facts, dc, node, history) || (is_incomplete && can_be_probed(facts))) return Phase::recording;
  // A successor would not know what a device has done, and would call it again. A node that is off may have none.
  if (facts.can_hand_over && (conditions.has_fence_calls || conditions.owes_power_on)) return Phase::fencing;
  // A node that leaves during a short outage is not seen to leave, and the other side would fence it.
  if (conditions.awaits_lost_node) return Phase::unobserved;
  drained_at_ = drained_at;
  // Rule P4: a node that leaves unmanaged resources running needs the other nodes to withdraw its promise.
  if (conditions.awaits_withdrawal && now < drained_at + withdrawal_time) return Phase::withdrawing;
  // A peer that has only just returned could not continue alone yet.
  if (conditions.awaits_witness && now < drained_at + witness_time) return Phase::witness;
  // A peer that is stopping would need a claim to finish, and its share may be unmounted already.
  return !node.replica.is_idle() && now < peer_stops_until_ ? Phase::witness : Phase::ready;
}

void Shutdown::advance(Conditions conditions, const NodeView& node, ResourceStopper& stopper, LocalHistory& history,
                       Turn& turn) {
  const auto& replica = node.replica;
  const bool can_hand_over = has_planning_dc(conditions, node);
  const auto dc = follow_dc(can_hand_over, node, turn);
  const ShutdownFacts facts{.is_synced = node.sync.is_synced(),
                            .can_hand_over = can_hand_over,
                            .has_quorum = replica.may_act(),
                            .awaits_sync = is_in_sync_round(node) && replica.quorum().quorate,
                            .has_dc_failed = dc.is_announced && (dc.is_finished || dc.is_stuck),
                            .has_begun_local_stop = stopper.has_begun(),
                            .has_watchdog = conditions.has_watchdog,
                            .has_fencing = replica.is_fencing_enabled()};
  const auto duty = stop_duty(facts);
  // The replica must show this node's latest stop, or that stop would be repeated.
  if (!undelivered_result_ && assume_failed_resources_active(duty.scope, node, history, turn.wall))
    stopper.discount_retries();
  if (duty.actor == StopDuty::Actor::node && node.has_to_stop())
    stopper.advance(can_hand_over ? msg::controller::stop_by_cluster_failed() : msg::controller::stop_no_other_node(),
                    conditions.is_cut_off, node, history, turn);
  // A resource counts as active here until its migration has ended, even after a successful stop. A node that gave up
  // for that reason would be fenced.
  if (conditions.has_arrivals && can_be_probed(facts)) stopper.discount_retries();

  const bool is_ready = current_phase(facts, dc, conditions, node, history, turn.now) == Phase::ready;
  RELEVO_ASSERT(!is_ready || history.actives_without_entries().empty(),
                "rule P8: the node leaves with an active resource that its history does not show");
  if (is_ready && conditions.awaits_withdrawal) turn.say(Level::warning, msg::event::withdrawal_timed_out());
  const bool has_given_up =
      node.has_to_stop() && stopper.has_finished_attempts(max_stop_attempts) && history.is_quiet();
  const bool timed_out = turn.now > *began_ + replica.option("shutdown-escalation");
  if (is_ready || has_given_up || timed_out) finish(timed_out, node, turn);
}

void Shutdown::finish(bool timed_out, const NodeView& node, Turn& turn) {
  is_finished_ = true;
  // A fenced process has asked to leave in this step already. Without that message, it would be fenced again.
  turn.out.leave = turn.out.leave || node.membership.is_joined();
  turn.out.exit = true;
  turn.out.was_fenced = node.sync.was_fenced();
  // These resources stay in the node's history, so the DC does not start them elsewhere (absent_nodes.hpp).
  for (const auto& active : node.local.actives()) {
    if (node.unmanaged.contains(active.resource)) continue;
    turn.out.left_running.push_back(active.resource);
    turn.say(Level::error,
             msg::event::resource_left_active(active.resource, timed_out ? msg::controller::shutdown_timed_out()
                                                                         : msg::controller::stop_keeps_failing()));
  }
  turn.say(Level::notice, msg::event::leaving());
}

}  // namespace relevo::controller

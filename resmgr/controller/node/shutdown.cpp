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
bool assume_failed_resources_active(const NodeView& node, LocalHistory& history, WallTime now) {
  if (!has_unresolved_failure(node)) return false;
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
    // A stop ends the block of on-fail=block. With fencing, the fence of this node would end it anyway.
    if ((may_block_any || management.blocked.contains(name)) && !node.replica.is_fencing_enabled()) continue;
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
}  // namespace

void Shutdown::advance(Conditions conditions, const NodeView& node, ResourceStopper& stopper, LocalHistory& history,
                       Turn& turn) {
  const auto& replica = node.replica;
  const bool connected = node.membership.is_connected();
  // The DC normally moves the resources, because only its plan honors constraints that involve other nodes.
  // A DC that plans without quorum must learn of the shutdown too. It would otherwise restart what the node stops, and
  // fence the node for the operations that this interrupts.
  const bool has_dc = replica.may_act() || (!replica.quorum().quorate && !replica.stops_without_quorum());
  const bool can_hand_over =
      connected && node.sync.is_synced() && has_dc && !conditions.is_waiting_dc && !is_dc_in_safe_mode(replica);
  const bool is_announced = can_hand_over && replica.is_shutting_down(node.id());
  if (can_hand_over && !is_announced && !std::exchange(has_sent_announcement_, true))
    node.send(NodeShutdown{node.id(), turn.wall}, turn);
  // A date rule ends a maintenance window without any message, so the cluster still counts as idle. A local stop would
  // run beside the DC's next plan, and every operation would run twice.
  if (node.unmanaged.size() < std::exchange(unmanaged_count_, node.unmanaged.size()))
    replan_ends_ = turn.now + replan_time;
  // If the DC is idle while a resource is still active here, the stop has failed.
  const bool is_dc_finished = (replica.is_idle() && turn.now >= replan_ends_) || waits_for_quorum(replica);
  // A node that left with its resources after the whole time would be fenced.
  if (turn.now <= *began_ + replica.option("shutdown-escalation") / 2 || !waits_for_fence(replica))
    stuck_at_ = turn.now + stuck_time;
  // A fence that is in progress may yet succeed, unless it is suspended for lack of quorum.
  const bool is_stuck = turn.now >= stuck_at_ && !(replica.may_fence() && replica.fences().has_pending());
  const bool dc_stop_failed = is_announced && (is_dc_finished || is_stuck);
  // A node without quorum must not give its watchdog a new reason for a reset.
  const bool stops_failed =
      dc_stop_failed || (node.sync.is_synced() && !can_hand_over && (replica.may_act() || !conditions.has_watchdog));
  // The replica must show this node's latest stop, or that stop would be repeated.
  if (stops_failed && !undelivered_result_ && assume_failed_resources_active(node, history, turn.wall))
    stopper.discount_retries();
  const bool has_resources = node.has_to_stop();
  // A sync is short, so the node waits for it. The DC then moves the resources in the correct cluster-wide order.
  const bool is_in_round = connected && node.sync.was_synced() && node.sync.round().is_active();
  const bool is_syncing = is_in_round && replica.quorum().quorate;
  if (has_resources && ((!can_hand_over && !is_syncing) || dc_stop_failed || stopper.has_begun()))
    stopper.advance(can_hand_over ? msg::controller::stop_by_cluster_failed() : msg::controller::stop_no_other_node(),
                    conditions.is_cut_off, node, history, turn);
  // The node leaves only after its results have been ordered. Otherwise its history would still show them as pending.
  // It also waits for the recovery of a failed operation, because the history shows that resource as active until then.
  // A node that is stuck has stopped its failed resources itself, so only those that it must not stop can remain.
  const bool is_recovered =
      is_dc_finished ||
      (!has_resources && (is_stuck || (history.unsettled().empty() && !has_unresolved_failure(node))));
  const bool recorded = !is_announced || (is_recovered && !has_pending(replica.cib(), node.uuid()));
  // The node also waits for a fence device that it has called. Its successor would not know what the device has done,
  // and would call it again.
  const bool is_fencing = can_hand_over && conditions.has_fence_calls;
  // Rules P5 and P6 in docs/internals/safety.md: the history must show every resource that stays here.
  const bool awaits_probes = ((can_hand_over && replica.may_act()) || is_syncing) &&
                             (conditions.has_arrivals || replica.has_incomplete_history(node.id()));
  // A sync can begin just before the departure. Its image must then show the announcement and every result.
  const bool awaits_delivery =
      is_in_round || (can_hand_over && !is_announced) || (connected && node.sync.is_synced() && undelivered_result_);
  // A node that leaves during a short outage is not seen to leave, and the other side would fence it.
  bool is_drained = !has_resources && history.is_quiet() && recorded && !is_fencing && !awaits_probes &&
                    !awaits_delivery && !conditions.awaits_lost_node;
  // Rule P4: a node that leaves unmanaged resources running needs the other nodes to withdraw its promise.
  drained_at_ = is_drained ? std::optional(drained_at_.value_or(turn.now)) : std::nullopt;
  if (is_drained && conditions.awaits_withdrawal) {
    is_drained = turn.now >= *drained_at_ + withdrawal_time;
    if (is_drained) turn.say(Level::warning, msg::event::withdrawal_timed_out());
  }
  // A peer that has only just returned could not continue alone yet.
  if (is_drained && conditions.awaits_witness) is_drained = turn.now >= *drained_at_ + witness_time;
  // That peer would need a claim to finish, and its share may be unmounted already. The wait bridges two operations.
  if (can_hand_over && is_peer_stopping(node)) peer_stops_until_ = turn.now + std::chrono::seconds(1);
  is_drained = is_drained && (replica.is_idle() || turn.now >= peer_stops_until_);
  RELEVO_ASSERT(!is_drained || history.actives_without_entries().empty(),
                "rule P8: the node leaves with an active resource that its history does not show");
  // A resource counts as active here until its migration has ended, even after a successful stop. A node that gave up
  // for that reason would be fenced.
  if (awaits_probes && conditions.has_arrivals) stopper.discount_retries();
  const bool out_of_attempts = has_resources && stopper.has_finished_attempts(max_stop_attempts) && history.is_quiet();
  const bool timed_out = turn.now > *began_ + replica.option("shutdown-escalation");
  if (is_drained || out_of_attempts || timed_out) finish(timed_out, node, turn);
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

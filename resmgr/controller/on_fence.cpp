// The controller's handlers for fence messages. They update the replica, inform the DC, log, send alerts, and answer
// the clients that wait for a fence.
#include "common/message/codes/controller.hpp"
#include "common/message/codes/event.hpp"
#include "common/message/codes/fencing.hpp"
#include "common/message/codes/general.hpp"
#include "resmgr/controller/impl.hpp"
#include "resmgr/executor/fence_agent.hpp"
#include "resmgr/model/watchdog_agents.hpp"

namespace relevo::controller {
namespace {

bool acts_on_target(const executor::Operation& call) { return call.task == "on" || executor::is_off_or_reboot(call); }

UserMessage delegate_suffix(const model::Fence& record) {
  return record.delegate.empty() ? UserMessage() : msg::event::fence_delegate(record.delegate);
}

}  // namespace

void Controller::Impl::log_fence_request(std::uint64_t number, Turn& turn) {
  const auto* entry = replica.fences().find(number);
  if (entry == nullptr) return;
  const auto& record = entry->record;
  const auto reason = record.reason_message();
  if (record.state == model::FenceState::pending)
    turn.say(Level::notice,
             msg::event::fence_requested(record.target, record.action, record.client, record.origin,
                                         reason.empty() ? UserMessage() : msg::event::fence_cause(reason)));
  else if (record.state == model::FenceState::success && record.delegate.empty()) {
    // A success without a delegate is a manual confirmation. No Fenced message follows, so the alert is sent here.
    turn.say(Level::notice, msg::event::fence_confirmed(record.target, reason, record.client, record.origin));
    send_alert(alerts::fencing_event(record), node_view(), turn);
  }
}

void Controller::Impl::heard(const groups::Member& from, FencePlanned&& m, Turn& turn) {
  // Only the current DC may request a planned fence. A former DC that was paused may be acting on an obsolete plan.
  if (!sync.is_synced() || !replica.follows(from)) return;
  const bool known = replica.fences().is_pending(m.request.order.node);
  const auto number = replica.begin_fence(m.request, true);
  if (!number) {
    turn.say(Level::warning, msg::event::fence_refused(m.request.order.node, number.error().reason));
    return leader.on_fence_dropped(m.request.order.node);
  }
  if (!known) log_fence_request(*number, turn);
}

void Controller::Impl::heard(const groups::Member&, Fenced&& m, Turn& turn) {
  if (!sync.is_synced()) return;  // the sender repeats the outcome after the sync
  const auto& devices = repair.configuration(replica);
  const auto effect = replica.apply(m, &devices);
  if (effect == FenceEffect::none || effect == FenceEffect::cancelled) return;
  if (m.self_fenced) local_fence_calls.abandon(m.number);
  const auto entry = *replica.fences().find(m.number);
  const auto& record = entry.record;
  if (effect == FenceEffect::failed)
    turn.say(Level::error, msg::event::fence_failed(record.target, record.action, m.reason));
  else
    turn.say(Level::notice,
             msg::event::node_fenced(record.target, record.action, delegate_suffix(record),
                                     m.devices.empty() ? UserMessage() : msg::event::fence_devices(m.devices)));
  send_alert(alerts::fencing_event(record), node_view(), turn);
  leader.on_fenced(replica, entry, effect, turn.now);
  if (effect == FenceEffect::down && record.target == membership.name()) return react_to_own_fence(turn);
  if (const auto node = replica.node_of(record.target);
      effect == FenceEffect::down && node && replica.survives_fence(*node, m, devices))
    storage_access.on_peer_cut_off(
        *node, m.number, replica.can_absent_node_act() && replica.has_cut_storage(*node, m, devices), own_attributes);
  // Rule P13. The operations that failed without storage access would ban their resources from this node.
  if (effect == FenceEffect::let_in && record.target == membership.name() && storage_access.on_unfenced(own_attributes))
    commands.submit_internal(CleanupRequest{"", record.target, false}, turn.now);
  if (effect == FenceEffect::failed && entry.planned && record.action == "on" && record.target == membership.name())
    StorageAccess::on_unfencing_failed(own_attributes);
  // In a two-node cluster, the acknowledgment of a change may have been waiting for this fence.
  acknowledge_stored(turn);
}

void Controller::Impl::heard(const groups::Member& from, PoweredOff&& m, Turn& turn) {
  if (!sync.is_synced()) return;  // the devices are asked again after the sync
  const auto number = replica.apply(m);
  if (!number) return;
  const auto entry = *replica.fences().find(*number);
  const auto& record = entry.record;
  turn.say(Level::notice, msg::event::node_fenced(record.target, record.action, delegate_suffix(record),
                                                  msg::event::fence_devices(m.devices)));
  turn.say(Level::info, msg::controller::grace_skipped(record.target));
  send_alert(alerts::fencing_event(record), node_view(), turn);
  leader.on_fenced(replica, entry, FenceEffect::down, turn.now);
  // With stonith-action=reboot, the node is expected to come back. Only the sender powers it on, so that happens once.
  // In maintenance mode no fence was due, so an administrator has switched the node off and may be working on it.
  if (from == membership.me() && record.action == "reboot" && !safe_mode.is_active() &&
      (power_checks.has_asked_early(m.node) || !is_in_maintenance(replica, m.node, turn.wall)))
    power_restorer.begin({m.node, *number, {}});
  acknowledge_stored(turn);
}

void Controller::Impl::on(SignOfLife&& sign, Turn& turn) {
  target_watch.on_sign(sign, turn.now);
  fencing.on_sign(sign, turn.now);
  power_checks.on_sign(sign, turn.now);
}

void Controller::Impl::examine_boot(NodeId node, const std::string& boot, Turn& turn) {
  auto verdicts = replica.device_trust().refute(replica.name_of(node), boot, replica.ring().ring.seq);
  if (!verdicts.empty()) send(DeviceVerdicts{std::move(verdicts)}, turn);
}

void Controller::Impl::heard(const groups::Member&, DeviceVerdicts&& m, Turn& turn) {
  for (const auto& verdict : m.verdicts) {
    if (!replica.apply(verdict)) continue;
    leader.on_change();
    const auto& use = verdict.use;
    if (verdict.is_trusted)
      turn.say(Level::notice, msg::event::device_trusted_again(use.device, use.target));
    else
      turn.say(Level::error, msg::fencing::distrust_warning(use.device, use.target));
  }
  // The end of a sync stores the verdicts too.
  if (sync.is_synced()) configuration_changed();
}

void Controller::Impl::advance_repair(Turn& turn) {
  const auto waiting = commands.waiting_changes();
  // Safe mode forbids planning.
  const auto peer =
      !waiting.empty() && is_dc() && !safe_mode.is_active() ? replica.peer_to_fence_first() : std::nullopt;
  if (!peer) return repair.reset();
  const auto holds = leader.holds(replica, /*is_dc=*/false, turn.now);
  if (auto request =
          repair.advance(replica, *peer, waiting, holds, power_checks, turn.now, turn.wall, leader.utc_offset()))
    send(FencePlanned{std::move(*request)}, turn);
  commands.follow_repair(repair, *peer, replica, turn);
}

void Controller::Impl::on_fence_call(OpRequest&& m, Turn& turn) {
  // All members validate the call, including the one that executes it. A call that is not accepted stays with its job.
  if (!sync.is_synced() || !replica.begin_fence_call(m.operation)) return;
  fencing.on_request(m, replica);
  power_checks.on_request(m);
  power_restorer.on_request(m);
  if (m.node != membership.name()) return;
  // This node may have been cut off during its pause, and the target may be a healthy member of another partition. A
  // job that is still running repeats the call. In a transitional configuration, the quorum is that of the old ring.
  if ((pause.has_stale_backlog() || !replica.is_quorum_current()) && acts_on_target(m.operation)) {
    auto result = not_executed(m.operation, turn.wall);
    result.exit_reason = msg::controller::fence_call_stale();
    turn.say(Level::info, msg::general::context(m.operation.resource, result.exit_reason));
    return send(OpResult{m.node, std::move(result)}, turn);
  }
  local_fence_calls.began(m.operation, replica);
  if (m.operation.meta.contains(model::self_fencing_mark))
    return watchdog_calls.begin(std::move(m.operation), watchdog_daemon, node_view(), turn);
  execute(std::move(m.operation), turn);
}

void Controller::Impl::cancel_stale_fence_calls(Turn& turn) {
  // A node that was fenced is not in sync, but its replica is current: it has just received the cluster's state.
  const bool is_current = sync.is_synced() || sync.was_fenced();
  for (auto& command : local_fence_calls.take_unwanted(replica, !node_view().has_lost_cluster(), is_current))
    turn.out.commands.emplace_back(std::move(command));
}

void Controller::Impl::report_cancelled_fences(Turn& turn) {
  for (const auto& [target, cause] : replica.take_cancelled_fences()) {
    switch (cause) {
      case CancelledFence::Cause::target_returned:
        turn.say(Level::notice, msg::event::fence_cancelled_node_returned(target));
        break;
      case CancelledFence::Cause::quorum_lost:
        turn.say(Level::notice, msg::event::fence_cancelled_no_quorum(target));
        break;
      case CancelledFence::Cause::fencing_disabled:
        turn.say(Level::notice, msg::event::fence_cancelled_disabled(target));
        break;
      case CancelledFence::Cause::peer_lost:
        turn.say(Level::notice, msg::event::unfencing_cancelled_peer_lost(target));
        break;
    }
    leader.on_fence_dropped(target);
  }
}

void Controller::Impl::react_to_own_fence(Turn& turn) {
  // The other nodes are starting this node's resources now, so the virtual IPs are removed without waiting for agents.
  turn.out.drop_addresses = true;
  turn.out.panic = cib::text_option(replica.cib(), "fence-reaction") == "panic";
  turn.say(Level::error, msg::event::fenced_but_running());
  // The process leaves the group, never rejoins, and shuts down. It stops its resources without a DC.
  sync.on_own_fence(replica);
  membership.leave_permanently(turn);
  shutdown.begin(turn.now);
}

void Controller::Impl::restore_power(Turn& turn) {
  for (auto& cut : fencing.take_power_cuts(replica)) power_restorer.begin(std::move(cut));
  auto output = power_restorer.perform(replica, job_context(), turn.now, turn.wall);
  for (const auto& message : output.messages) send(message, turn);
  for (auto& write : output.attributes) commands.submit_internal(std::move(write), turn.now);
  if (!output.attributes.empty()) commands.send_unsent(node_view(), turn);
  for (const auto& note : output.notes) turn.say(note.level, note.message);
}

void Controller::Impl::advance_fencing(Turn& turn) {
  // A node that has lost the cluster drops its jobs. Another member takes over the pending fences.
  if (node_view().has_lost_cluster()) {
    fencing.on_cluster_lost(turn.now);
    power_checks.clear();
  }
  cancel_stale_fence_calls(turn);
  if (sync.is_synced()) target_watch.update(replica, membership.me());
  turn.out.watched_nodes = target_watch.watched();
  // A process that has left still receives requests. Its successor would call the device a second time.
  if (sync.is_synced() && !safe_mode.is_active() && !shutdown.is_finished() &&
      !cut_off.waits_for_others(node_view(), turn.now)) {
    for (const auto& message : fencing.perform(replica, job_context(), turn.now, turn.wall)) {
      // Safe delivery shows whether a target that has returned is still alive: see Replica::complete_fence().
      const auto* outcome = std::get_if<Fenced>(&message);
      const bool is_proof = outcome != nullptr && replica.fences().find(outcome->number)->returned;
      // It also keeps a host that resumes from a pause from calling a device with the quorum of a ring that is gone.
      const auto* call = std::get_if<OpRequest>(&message);
      const bool acts = call != nullptr && acts_on_target(call->operation);
      send(message, turn, is_proof || acts ? groups::Guarantee::safe : groups::Guarantee::agreed);
    }
    // Only the DC queries the power status, because only its wait is shortened by the answer.
    const auto awaited_nodes = is_dc() ? leader.suspects(replica, turn.now) : std::map<NodeId, Instant>{};
    for (const auto& message :
         power_checks.perform(replica, job_context(), is_dc(), awaited_nodes, turn.now, turn.wall))
      send(message, turn);
    restore_power(turn);
  }
  commands.answer_fence_requests(node_view(), turn);
}

}  // namespace relevo::controller

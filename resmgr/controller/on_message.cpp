// Decodes the ordered messages of the process group, and handles those about commands and operations.
// joining.cpp handles the sync messages, and on_fence.cpp the fence messages.
#include "common/message/codes/controller.hpp"
#include "common/message/codes/event.hpp"
#include "resmgr/controller/impl.hpp"
#include "resmgr/controller/local/limits.hpp"
#include "resmgr/controller/replica/history.hpp"
#include "resmgr/controller/replica/migrations.hpp"
#include "resmgr/model/ocf.hpp"
#include "resmgr/executor/fence_agent.hpp"
#include "resmgr/model/ocf.hpp"
#include "resmgr/model/placement_reason.hpp"

namespace relevo::controller {
namespace {

/// Returns the event for a successful operation. It is empty for an operation that changes nothing.
UserMessage success_event(const executor::Operation& operation, const std::string& node) {
  if (operation.task == "start") return msg::event::resource_started(operation.resource, node);
  if (operation.task == "stop") return msg::event::resource_stopped(operation.resource, node);
  if (operation.task == "promote") return msg::event::resource_promoted(operation.resource, node);
  if (operation.task == "demote") return msg::event::resource_demoted(operation.resource, node);
  return operation.task == "migrate_from" ? msg::event::resource_migrated(operation.resource, node) : UserMessage();
}

/// Returns the exit code of a failed operation, with its exit reason if it has one.
UserMessage failure_cause(const executor::OperationResult& result) {
  return result.exit_reason.empty() ? msg::event::result_code(result.rc)
                                    : msg::event::result_code_and_reason(result.rc, result.exit_reason);
}
}  // namespace

void Controller::Impl::on(groups::GroupMessage&& input, Turn& turn) {
  if (input.group != group_name || sync.was_fenced()) return;
  const auto whole = assembler.take(input.from, input.payload);
  if (!whole || membership.is_outside_group()) return;
  auto message = decode(*whole);
  if (!message) {
    const bool is_newer = message.error().kind == ErrorKind::unsupported;
    if (is_newer && is_optional(input.payload)) return;
    // Members of a newer release have applied the message, so their state now differs from this one.
    if (is_newer)
      return sync.exclude(
          msg::controller::message_unsupported(replica.name_of(input.from.node), message.error().reason), replica,
          turn);
    turn.say(Level::error, msg::event::message_unreadable(replica.name_of(input.from.node), message.error().reason));
    return;
  }
  std::visit([&](auto&& m) { heard(input.from, std::forward<decltype(m)>(m), turn); }, std::move(*message));
}

void Controller::Impl::heard(const groups::Member& from, Command&& m, Turn& turn) {
  if (!sync.is_synced()) return;  // its sender sends it again after the sync
  const auto version = replica.cib().version();
  auto outcome = replica.apply(m, from.node);
  const auto* attribute = std::get_if<AttributeRequest>(&m.what);
  // A write that leaves the CIB as it was causes no plan. Agents write in notifications, which a new plan repeats.
  const bool is_write = attribute != nullptr || std::holds_alternative<cib::Change>(m.what);
  if (!is_write || replica.cib().version() != version) {
    if (attribute != nullptr && attribute->delay.count() > 0)
      leader.on_change(turn.now, attribute->delay);
    else if (outcome.configuration_changed)
      leader.on_configuration_change(turn.now);
    else
      leader.on_change();
  }
  if (outcome.configuration_changed) configuration_changed();
  if (attribute != nullptr) acknowledge_stored(turn);  // the attribute may report a failed disk
  if (const auto* cleaned = std::get_if<Cleaned>(&outcome.answer))
    for (const auto& item : cleaned->items) {
      if (item.node != membership.name()) continue;
      // The local history replaces the shared one in a sync, so it must keep what the cleanup has kept.
      if (replica.history().find(replica.uuid_of(membership.me().node), item.resource).last())
        local.forget_failure(item.resource);
      else
        forget_history(item.resource, turn);
    }
  if (outcome.fence != 0 && !outcome.repeated) {
    log_fence_request(outcome.fence, turn);
    // An administrator may have confirmed that the node is off, which ends every wait for it.
    if (const auto* entry = replica.fences().find(outcome.fence); entry->record.state == model::FenceState::success)
      if (const auto node = replica.node_of(entry->record.target);
          node && standing(replica.cib(), replica.uuid_of(*node)) == Standing::left)
        leader.on_fenced(replica, *entry, FenceEffect::down, turn.now);
    acknowledge_stored(turn);
  }
  commands.on_applied(from, m, std::move(outcome), disks, node_view(), turn);
}

void Controller::Impl::heard(const groups::Member& from, OnDisk&& m, Turn& turn) {
  // A member that has missed the last sync reports a file that can name another DC. It writes again after its own sync.
  if (!sync.is_synced() || std::ranges::count(replica.seniority(), from) == 0) return;
  if (!disks.heard(from, m)) {
    turn.say(Level::error, msg::event::cib_differs(replica.name_of(from.node), cib::to_string(m.version)));
    if (is_dc()) divergence.request_resync(node_view(), turn);
    return;
  }
  acknowledge_stored(turn);
}

void Controller::Impl::heard(const groups::Member& from, OpRequest&& m, Turn& turn) {
  if (executor::is_fence_call(m.operation)) return on_fence_call(std::move(m), turn);
  if (!sync.is_synced() || !replica.follows(from)) return;  // the DC plans again after the sync
  if (const auto violation = find_limit_violation(replica.history(), m)) {
    const auto& op = m.operation;
    if (violation->found_by_probe)
      turn.say(Level::warning, msg::event::operation_refused_found(op.task, op.resource, m.node, violation->nodes));
    else if (violation->has_failed_stop)
      turn.say(Level::warning, msg::event::operation_refused_stop(op.task, op.resource, m.node, violation->nodes));
    else
      turn.say(Level::error, msg::event::operation_refused_active(op.task, op.resource, m.node, violation->nodes));
    return leader.on_limit_violation(m, turn.now);
  }
  if (const auto node = replica.node_of(m.node)) {
    // The result of the running migration completes the DC's action.
    if (repeats_running_migration(replica.history(), replica.uuid_of(*node), m.operation))
      return leader.on_request(m, true, turn.now);
    if (const auto target = conflicting_arrival(replica.cib(), m)) {
      const auto& resource = m.operation.resource;
      const bool is_start = m.operation.task == "start";
      if (is_start) turn.say(Level::warning, msg::event::start_refused_migration(resource, m.node, *target));
      // The DC repeats a failed migration if the failure has expired. It then orders no stop on the target.
      if (is_start || !last_migration(replica.history(), replica.uuid_of(*node), resource).has_rc(model::ocf_ok))
        arrivals.abandon(m.operation, node_view());
      return leader.on_limit_violation(m, turn.now);
    }
  }
  const bool accepted = replica.apply(m);
  leader.on_request(m, accepted, turn.now);
  if (accepted) arrivals.on_request(m, node_view());
  // The request may depend on a resource that this node has stopped. The sync discards it, and the DC plans again.
  if (sync.awaits_resync() && m.node == membership.name()) return;
  if (!accepted || watchdog_guard.delays(m, watchdog_daemon, node_view(), turn) || m.node != membership.name()) return;
  if (m.operation.task == "cancel") {
    const auto task = cancelled_task(m.operation);
    local.cancelled(m.operation.resource, task, m.operation.interval);
    turn.out.commands.emplace_back(CancelRecurring{m.operation.resource, task, m.operation.interval});
  } else if (m.operation.task == clear_failures_task) {
    local.forget_failure(m.operation.resource);
  } else if (m.operation.task == forget_task) {
    forget_history(m.operation.resource, turn);
  } else if (stopper.is_obsolete_monitor(m.operation, node_view())) {
    send(OpResult{m.node, not_executed(m.operation, turn.wall)}, turn);
  } else {
    execute(std::move(m.operation), turn);
  }
}

void Controller::Impl::heard(const groups::Member& from, OpResult&& m, Turn& turn) {
  if (from == membership.me()) shutdown.on_result_delivered(m.result.call_id);
  // A fence agent's answer changes no shared state, so it need not wait for a sync, in which it could be lost.
  if (executor::is_fence_call(m.result.operation)) {
    fencing.on_result(m, turn.now);
    storage_access.on_result(m, turn.now);
    power_restorer.on_result(m, turn.now);
    return power_checks.on_result(m, turn.now);
  }
  if (!sync.is_synced()) return sync.defer(from, std::move(m));
  // Only the DC may send a result for another node. It does so if that node has sent none in time.
  if (replica.name_of(from.node) != m.node && !replica.follows(from)) return;
  const bool unexpected = replica.apply(m);
  const auto& result = m.result;
  const bool was_arriving = arrivals.has(result.operation.resource);
  arrivals.on_result(m, node_view());
  if (was_arriving && !arrivals.has(result.operation.resource))
    WatchdogGuard::end_migration(result.operation.resource, own_attributes);
  if (is_failure(result))
    turn.say(Level::warning, msg::event::operation_failed(result.operation.task, result.operation.resource, m.node,
                                                          failure_cause(result)));
  else if (auto event = success_event(result.operation, m.node);
           !event.empty() && result.status == model::OpStatus::done)
    turn.say(Level::notice, std::move(event));
  if (turn.out.notes.size() > turn.recorded_notes) {
    turn.next_event.took = result.exec_time;
    if (const auto choice = result.operation.meta.find(model::placement_reason_attribute);
        choice != result.operation.meta.end())
      turn.next_event.choice = choice->second;
  }
  if (result.operation.task == "stop" && m.node != membership.name() && !is_failure(result))
    claim(result.operation.resource, true, turn);
  leader.on_result(m, unexpected, turn.now);
}

void Controller::Impl::heard(const groups::Member& from, NodeShutdown&& m, Turn& turn) {
  if (!sync.is_synced()) return sync.defer(from, std::move(m));
  turn.say(Level::notice, msg::event::node_shutting_down(replica.name_of(m.node)));
  replica.apply(m);
  leader.on_change();
}

void Controller::Impl::heard(const groups::Member& from, Idle&& m, Turn& turn) {
  if (!sync.is_synced() || !replica.follows(from)) return;
  if (replica.apply(m)) leader.on_change();
  divergence.on_idle(turn.now);
  // The resources are claimed only when the DC is idle. Before that, its plan may be about to move them.
  if (replica.is_idle() && replica.may_act() && !std::exchange(has_claimed, true))
    for (const auto& operation : local.actives()) claim(operation.resource, false, turn);
  // OnDisk compares only the configuration. The whole state is compared when the cluster is idle.
  if (is_dc()) divergence.send_checksum(leader.batching_time(), node_view(), turn);
}

void Controller::Impl::heard(const groups::Member& from, Checksum&& m, Turn& turn) {
  divergence.on_checksum(from, m, node_view(), turn);
}

void Controller::Impl::heard(const groups::Member& from, NodeLost&& m, Turn& turn) {
  if (!sync.is_synced() || !replica.follows(from)) return;
  if (replica.apply(m))
    leader.on_declared_lost(m.node);
  else if (replica.expire_absence(m.node))
    on_absence_expired(m.node, turn);
}

}  // namespace relevo::controller

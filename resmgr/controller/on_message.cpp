// The group's messages as they are ordered, when this node is in sync. Joining has its own file.
#include "common/message/codes/controller.hpp"
#include "common/message/codes/event.hpp"
#include "resmgr/controller/impl.hpp"
#include "resmgr/controller/local/limits.hpp"
#include "resmgr/controller/replica/history.hpp"
#include "resmgr/executor/fence_agent.hpp"
#include "resmgr/model/ocf.hpp"
#include "resmgr/model/placement_reason.hpp"

namespace relevo::controller {
namespace {
constexpr auto resync_spacing = std::chrono::seconds(5);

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
  if (input.group != group_name || was_fenced) return;
  const auto whole = assembler.take(input.from, input.payload);
  if (!whole) return;
  auto message = decode(*whole);
  if (!message) {
    const bool is_newer = message.error().kind == ErrorKind::unsupported;
    if (is_newer && is_optional(input.payload)) return;
    // The others did read it, and their state is another one from here on.
    if (is_newer)
      return leave_out(msg::controller::message_unsupported(replica.name_of(input.from.node), message.error().reason),
                       turn);
    turn.say(Level::error, msg::event::message_unreadable(replica.name_of(input.from.node), message.error().reason));
    return;
  }
  std::visit([&](auto&& m) { heard(input.from, std::forward<decltype(m)>(m), turn); }, std::move(*message));
}

void Controller::Impl::heard(const groups::Member& from, Command&& m, Turn& turn) {
  if (!synced) return;  // its sender sends it again after the sync
  const auto version = replica.cib().version();
  auto outcome = replica.apply(m, from.node);
  const auto* attribute = std::get_if<AttributeRequest>(&m.what);
  // A write that leaves the CIB as it was causes no plan. Agents write in notifications, which a new plan repeats.
  const bool is_write = attribute != nullptr || std::holds_alternative<cib::Change>(m.what);
  if (!is_write || replica.cib().version() != version) {
    if (attribute != nullptr && attribute->delay.count() > 0)
      leader.on_change(turn.now, attribute->delay);
    else
      leader.on_change();
  }
  if (outcome.configuration_changed) configuration_changed();
  if (attribute != nullptr) confirm_stored(turn);  // it may tell of a disk
  if (const auto* cleaned = std::get_if<Cleaned>(&outcome.answer))
    for (const auto& item : cleaned->items)
      if (item.node == name) forget_history(item.resource, turn);
  if (outcome.fence != 0 && !outcome.repeated) {
    log_fence_request(outcome.fence, turn);
    // An administrator may have confirmed that the node is off, which ends every wait for it.
    if (const auto* entry = replica.fences().find(outcome.fence); entry->record.state == model::FenceState::success)
      if (const auto node = replica.node_of(entry->record.target);
          node && standing(replica.cib(), replica.uuid_of(*node)) == Standing::left)
        leader.on_fenced(replica, *entry, FenceEffect::down, turn.now);
    confirm_stored(turn);
  }
  if (from != me() || m.instance != instance) return;
  auto* pending = commands.find(m.id);
  if (pending == nullptr) return;
  if (outcome.fence != 0) {
    fence_waiters.push_back({pending->connection, pending->request, outcome.fence});
    (void)commands.finish(m.id, Done{});  // its answer comes later
    return;
  }
  const bool for_disk = std::holds_alternative<cib::Version>(outcome.answer) &&
                        (outcome.configuration_changed || outcome.repeated);
  if (for_disk) {
    pending->applied = on_disk(replica.cib().version());
    if (replica.takes_only_attributes() && !outcome.repeated) attribute_writes.insert(m.id);
    confirm_stored(turn);
    return;
  }
  // It was sent while there was quorum. This part of a breaking ring refuses it, another one may have taken it.
  const auto* refused = std::get_if<Error>(&outcome.answer);
  const bool is_change = std::holds_alternative<cib::Change>(m.what);
  if (refused != nullptr && refused->kind == ErrorKind::no_quorum && is_change)
    outcome.answer = in_doubt(refused->reason);
  if (auto done = commands.finish(m.id, std::move(outcome.answer))) {
    turn.out.replies.push_back(std::move(*done));
  }
}

void Controller::Impl::heard(const groups::Member& from, OnDisk&& m, Turn& turn) {
  if (!synced) return;
  if (!disks.heard(from, m)) {
    turn.say(Level::error, msg::event::cib_differs(replica.name_of(from.node), cib::to_string(m.version)));
    if (leads()) ask_resync(turn);
    return;
  }
  confirm_stored(turn);
}

void Controller::Impl::heard(const groups::Member& from, OpRequest&& m, Turn& turn) {
  if (executor::is_fence_call(m.operation)) return on_fence_call(std::move(m), turn);
  if (!synced || !replica.follows(from)) return;  // the leader plans anew after the sync
  if (const auto violation =
          replica.level() >= safe_fencing_level ? find_limit_violation(replica.cib(), m) : std::nullopt) {
    const auto& op = m.operation;
    if (violation->found_by_probe)
      turn.say(Level::warning, msg::event::operation_refused_found(op.task, op.resource, m.node, violation->nodes));
    else
      turn.say(Level::error, msg::event::operation_refused_active(op.task, op.resource, m.node, violation->nodes));
    return leader.on_limit_violation(m, turn.now);
  }
  const bool accepted = replica.apply(m);
  leader.on_request(m, accepted, turn.now);
  if (!accepted || m.node != name) return;
  if (m.operation.task == "cancel") {
    const auto task = cancelled_task(m.operation);
    local.cancelled(m.operation.resource, task, m.operation.interval);
    turn.out.commands.emplace_back(CancelRecurring{m.operation.resource, task, m.operation.interval});
  } else if (m.operation.task == clear_failures_task) {
    local.forget_failure(m.operation.resource);
  } else if (m.operation.task == forget_task) {
    forget_history(m.operation.resource, turn);
  } else {
    execute(std::move(m.operation), turn);
  }
}

void Controller::Impl::heard(const groups::Member& from, OpResult&& m, Turn& turn) {
  // A fence agent's answer changes no shared state, so it need not wait for a sync, in which it could be lost.
  if (executor::is_fence_call(m.result.operation)) {
    fencing.on_result(m, turn.now);
    return power_checks.on_result(m, turn.now);
  }
  if (!synced) {
    if (round.is_active()) round.keep(from, std::move(m));
    return;
  }
  // The leader speaks for a node that gave no result in time.
  if (replica.name_of(from.node) != m.node && !replica.follows(from)) return;
  const bool unexpected = replica.apply(m);
  const auto& result = m.result;
  if (is_failure(result))
    turn.say(Level::warning, msg::event::operation_failed(result.operation.task, result.operation.resource, m.node,
                                                          failure_cause(result)));
  else if (auto event = success_event(result.operation, m.node);
           !event.empty() && result.status == model::OpStatus::done)
    turn.say(Level::notice, std::move(event));
  if (turn.out.notes.size() > turn.looked_at) {
    turn.ended.took = result.exec_time;
    if (const auto choice = result.operation.meta.find(model::placement_reason_attribute);
        choice != result.operation.meta.end())
      turn.ended.choice = choice->second;
  }
  if (result.operation.task == "stop" && m.node != name && !is_failure(result))
    claim(result.operation.resource, true, turn);
  leader.on_result(m, unexpected, turn.now);
}

void Controller::Impl::heard(const groups::Member& from, NodeShutdown&& m, Turn& turn) {
  if (!synced) {
    if (round.is_active()) round.keep(from, std::move(m));
    return;
  }
  turn.say(Level::notice, msg::event::node_shutting_down(replica.name_of(m.node)));
  replica.apply(m);
  leader.on_change();
}

void Controller::Impl::ask_resync(Turn& turn) {
  if (last_resync && turn.now <= *last_resync + resync_spacing) return;
  last_resync = turn.now;
  send(Resync{}, turn);
}

void Controller::Impl::heard(const groups::Member& from, Idle&& m, Turn& turn) {
  if (!synced || !replica.follows(from)) return;
  replica.apply(m);
  comparable = true;
  // Only now: before, it may be about to go.
  if (replica.is_idle() && replica.may_act() && !std::exchange(has_claimed, true))
    for (const auto& operation : local.actives()) claim(operation.resource, false, turn);
  // The configuration is compared when it is on the disks, the status when there is time for it.
  if (leads() && replica.is_idle()) send(Checksum{replica.position(), replica.digest()}, turn);
}

void Controller::Impl::heard(const groups::Member& from, Checksum&& m, Turn& turn) {
  if (!synced || !replica.follows(from) || m.position != replica.position()) return;
  // What a new ring changes is no message, and its leader may have counted before it.
  if (!comparable || m.digest == replica.digest()) return;
  turn.say(Level::error, msg::event::status_differs(replica.name_of(from.node)));
  ask_resync(turn);
}

void Controller::Impl::heard(const groups::Member& from, NodeLost&& m, Turn&) {
  if (synced && replica.follows(from) && replica.apply(m)) leader.on_declared_lost(m.node);
}

}  // namespace relevo::controller

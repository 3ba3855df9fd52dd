// The group's messages, applied to the replicated state. The same message at the same place gives the same state
// everywhere: no time and no local knowledge enters here.
#include <fmt/format.h>

#include <algorithm>

#include "common/message/codes/controller.hpp"
#include "resmgr/cib/attributes/private.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/cib/configuration_only.hpp"
#include "resmgr/controller/replica/attribute_changes.hpp"
#include "resmgr/controller/replica/cleanup.hpp"
#include "resmgr/controller/replica/erased_history.hpp"
#include "resmgr/controller/replica/history.hpp"
#include "resmgr/controller/replica/migrations.hpp"
#include "resmgr/controller/replica/replica.hpp"
#include "resmgr/controller/replica/shutdown_locks.hpp"
#include "resmgr/executor/core.hpp"
#include "resmgr/history/entry_id.hpp"
#include "resmgr/history/resource_state.hpp"
#include "resmgr/model/ocf.hpp"
#include "resmgr/model/text_validation.hpp"

namespace relevo::controller {
namespace {

constexpr std::size_t remembered_refusals = 32;

}  // namespace

CommandOutcome Replica::apply(const Command& command, NodeId from) {
  CommandOutcome outcome;
  auto& last = commands_[from];
  if (last.instance != command.instance) last = {command.instance, 0, {}};
  if (command.id <= last.id && std::erase(last.refused, command.id) == 0) {
    outcome.repeated = true;
    outcome.answer = cib().version();
    // The newest entry may be too old for an order with `since_ring`. Its client repeats the request.
    if (const auto* fence = std::get_if<FenceRequest>(&command.what); fence != nullptr && fence->order.since_ring == 0)
      if (const auto* known = fences_.newest(fence->order.node)) outcome.fence = known->number;
    return outcome;
  }
  last.id = std::max(last.id, command.id);
  // Also what changes nothing is part of the state that is compared.
  cib_.count_message();
  if (const auto* change = std::get_if<cib::Change>(&command.what))
    outcome.answer = run(*change, outcome.configuration_changed);
  else if (const auto* cleanup = std::get_if<CleanupRequest>(&command.what))
    outcome.answer = clean_up(*cleanup, cib_, nodes_);
  else if (const auto* attribute = std::get_if<AttributeRequest>(&command.what))
    outcome.answer = run(*attribute);
  else if (const auto* fence = std::get_if<FenceRequest>(&command.what))
    run(*fence, outcome);
  else
    outcome.answer = run(std::get<FenceCleanupRequest>(command.what));
  if (std::holds_alternative<Error>(outcome.answer)) {
    last.refused.push_back(command.id);
    if (last.refused.size() > remembered_refusals) last.refused.erase(last.refused.begin());
  }
  return outcome;
}

TicketRevocations Replica::revocations_without_votes(const cib::Change& change) const {
  return may_change() ? TicketRevocations{} : revoked_tickets(cib(), change);
}

Answer Replica::run(const cib::Change& change, bool& configuration_changed) {
  const bool has_full_rights = may_change();
  if (!has_full_rights && !(takes_only_attributes() && changes_only_attributes(cib(), change)) &&
      revocations_without_votes(change).empty()) {
    return Error{misses_memory()    ? msg::controller::absent_node_may_be_newer()
                 : unfenced_peer()  ? msg::controller::peer_not_fenced_yet(name_of(*unfenced_peer()))
                 : quorum().quorate ? msg::controller::too_few_resource_managers()
                                    : msg::controller::no_quorum(quorum_reason()),
                 ErrorKind::no_quorum};
  }
  auto applied = cib::try_change(cib(), change);
  if (!applied) return applied.error();
  // The sender has checked this too, but a node may have been lost since.
  if (auto kept = check_unclean_nodes_kept(applied->document, !cib::ignores_status(change)); !kept) return kept.error();
  const auto before = cib().version();
  configuration_changed = applied->configuration_changed;
  const bool had_fencing = is_fencing_enabled();
  cib_.commit(change, std::move(*applied), partition_hash(ring().ring, partition_.together));
  if (configuration_changed) {
    two_nodes_.on_change(view(), has_full_rights, cib().version().epoch - before.epoch);
    nodes_.forget_removed(cib_);
    if (had_fencing != is_fencing_enabled()) nodes_.note_missed_fencing(cib_);
    if (fences_.has_pending()) review_fences();
  }
  // An edit of the status must not end the distrust of a fence device.
  if (!cib::ignores_status(change)) refresh_attributes();
  return cib().version();
}

Answer Replica::run(const AttributeRequest& attribute) {
  const auto node = node_of(attribute.node);
  if (!node) return Error{msg::controller::unknown_node(attribute.node), ErrorKind::not_found};
  const auto uuid = uuid_of(*node);
  // A control character would make the CIB unreadable for every tool.
  const auto name = model::replace_invalid_bytes(attribute.name);
  const bool changed = attribute.value ? attributes::set_transient(cib_.document(), uuid, name,
                                                                   model::replace_invalid_bytes(*attribute.value))
                                       : attributes::remove_transient(cib_.document(), uuid, name);
  if (changed && !attributes::is_private_name(name)) cib_.touch();
  return Done{};
}

bool Replica::apply(const OpRequest& request) {
  const auto node = node_of(request.node);
  const auto& op = request.operation;
  if (!node) return false;
  const bool starts = op.task == "start" || op.task == "promote" || op.task == "migrate_from";
  const bool is_leaving =
      op.task == "migrate_from" ? !may_complete_migration(request.node, op.resource) : is_shutting_down(*node);
  // It was ordered after something that its sender did not know yet.
  if (starts && (is_leaving || (!may_act() && !may_start_without_quorum(op.resource)))) return false;
  if (starts && is_being_fenced(request.node)) return false;
  // The lock has expired while its node is absent.
  if (op.task == forget_task && !is_member(*node) && remove_shutdown_lock(history(), uuid_of(*node), op.resource)) {
    cib_.touch();
    return true;
  }
  if (!is_member(*node)) return false;
  if (const auto target = migration_target(op); !target.empty()) {
    if (!accepts_migration(target)) return false;
    attributes::set_transient(cib_.document(), uuid_of(*node_of(target)), arrival_attribute(op.resource), request.node);
  }
  const auto uuid = uuid_of(*node);
  write_down(request, uuid);
  cib_.touch();
  return true;
}

// Rule P5 keeps the target of a migration in the cluster, so it may complete that migration during its shutdown.
bool Replica::may_complete_migration(const std::string& target, const std::string& resource) const {
  const auto node = node_of(target);
  if (!node || !is_shutting_down(*node)) return true;
  return attributes::transient(cib(), uuid_of(*node), arrival_attribute(resource)).has_value();
}

bool Replica::is_source_unknown(const std::string& source) const {
  const auto node = node_of(source);
  return node && !nodes_.standing_of(cib_, *node) && is_unclean(*node);
}

bool Replica::accepts_migration(const std::string& target) const {
  const auto node = node_of(target);
  return node && is_member(*node) && !is_shutting_down(*node) && !is_being_fenced(target);
}

// A new DC repeats a pending stop. If the first one has ended, the node may leave before it answers again, and a
// pending entry would get it fenced.
bool Replica::is_repeated_last_stop(const OpRequest& request, const std::string& uuid) {
  if (request.operation.task != "stop" || !is_shutting_down(*node_of(request.node))) return false;
  return !op_history::may_be_active(history().find(uuid, request.operation.resource));
}

void Replica::write_down(const OpRequest& request, const std::string& uuid) {
  const auto& op = request.operation;
  if (op.task == "cancel") {
    forget_recurring(history(), uuid, op.resource, cancelled_task(op), op.interval);
  } else if (op.task == clear_failures_task) {
    forget_failures(cib_.document(), uuid, op.resource);
    // A failure can expire before its recovery has begun, and a recurring operation reports only changes.
    forget_failed_recurring(history(), uuid, op.resource);
    forget_last_failure(history(), uuid, op.resource);
  } else if (op.task == forget_task) {
    forget_resource(history(), uuid, op.resource);
  } else if (!is_repeated_last_stop(request, uuid)) {
    // Rule P8. A pending probe must not hide a failed operation that may have left the resource active.
    if (const auto last = history().find(uuid, op.resource).last();
        last && !last.is_pending() &&
        outlasts_pending_probe(last.task(), last.rc().value_or(model::ocf_error), op))
      return;
    // The executor ends them without a result. The next plan must see that they have to be started again.
    if (executor::ends_recurring(op.task)) forget_all_recurring(history(), uuid, op.resource);
    record(history(), uuid, request.node, pending(op, request.at));
  }
}

bool Replica::apply(const OpResult& message) {
  const auto node = node_of(message.node);
  if (!node) return false;
  const auto uuid = uuid_of(*node);
  // A fenced node may still be reporting. Its history must stay empty, or its resources would not be recovered.
  if (!is_member(*node) && standing(cib(), uuid) == Standing::left) return false;
  record(history(), uuid, message.node, message.result);
  update_shutdown_locks(history(), uuid, message.result);
  const auto& op = message.result.operation;
  // The entry of the canceled start had replaced that of the stop. Without either, an earlier failure or migration
  // would show the resource as active, and get a node fenced that is leaving.
  if (op.task == "start" && message.result.status == model::OpStatus::cancelled)
    if (auto entries = history().find(uuid, op.resource); entries && !entries.last())
      entries.remove_if([](op_history::Entry) { return true; });
  if (op_history::is_migration_step(op.task) && message.result.status == model::OpStatus::cancelled) {
    auto entries = history().find(uuid, op.resource);
    entries.remove(entries.find(op_history::operation_key(op.resource, op.task, {})));
  }
  for (const auto& id : obsolete_migration_entries(message.result)) {
    auto entries = history().find(uuid, op.resource);
    if (const auto entry = entries.find(id); entry.status() == model::OpStatus::done && entry.rc() == model::ocf_ok)
      entries.remove(entry);
  }
  const auto arrival = arrival_attribute(op.resource);
  if (const auto source = attributes::transient(cib(), uuid, arrival);
      source && settles_arrival(history(), message.result) && !is_source_unknown(*source))
    attributes::remove_transient(cib_.document(), uuid, arrival);
  // failure-timeout counts from the end of an operation. One that has hung for longer would otherwise be forgotten at
  // once, and its resource would never move. The result of a recurring operation has the time of its end already.
  const bool adds_run_time = op.interval.count() == 0;
  const auto ran_for = adds_run_time ? message.result.exec_time : std::chrono::milliseconds(0);
  const bool counted = count_failure(cib_.document(), uuid, message.result, ran_for);
  cib_.touch();
  return counted || is_failure(message.result);
}

void Replica::apply(const NodeShutdown& shutdown) {
  attributes::set_transient(cib_.document(), uuid_of(shutdown.node), "shutdown",
                            fmt::format("{}", shutdown.at.seconds));
  cib_.touch();
}

bool Replica::apply(const NodeLost& lost) {
  if (standing(cib(), uuid_of(lost.node)) != Standing::process_gone && !may_fence_pending_node(lost.node)) return false;
  mark(lost.node, Standing::lost);
  cib_.touch();
  return true;
}

bool Replica::apply(const Idle& idle) {
  if (idle.position != position()) return false;
  // Rule P8. The probes of the last cleanup have ended. No plan depends on its record now, so the cluster stays idle.
  for (const auto& member : seniority())
    if (clear_erased_history(cib_.document(), uuid_of(member.node))) count_update(cib_.document());
  // A node that has returned has now started all that it can. Its remaining locks would keep their resources stopped
  // for good, for example the rest of a group whose first member has failed there.
  bool has_unlocked = false;
  for (const auto& member : seniority()) {
    if (is_shutting_down(member.node)) continue;
    const auto uuid = uuid_of(member.node);
    for (const auto& [resource, time] : shutdown_locks(history(), uuid))
      has_unlocked = remove_shutdown_lock(history(), uuid, resource) || has_unlocked;
  }
  if (has_unlocked) cib_.touch();
  cib_.set_idle(!has_unlocked);
  return has_unlocked;
}

bool Replica::apply(const Proceed& proceed) {
  if (proceed.ring != ring().ring || unheard().empty()) return false;
  partition_.is_established = true;
  // The nodes of a cluster that is only now coming up are not new: they may have run resources before.
  if (ensure_nodes(false)) count_configuration(cib_.document());
  cib_.touch();
  refresh_rights();
  return true;
}

}  // namespace relevo::controller

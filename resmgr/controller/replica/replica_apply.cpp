// The group's messages, applied to the replicated state. The same message at the same place gives the same state
// everywhere: no time and no local knowledge enters here.
#include <fmt/format.h>

#include <algorithm>

#include "common/message/codes/controller.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/attributes/private.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/cib/configuration_only.hpp"
#include "resmgr/controller/replica/attribute_changes.hpp"
#include "resmgr/controller/replica/erased_history.hpp"
#include "resmgr/controller/replica/history.hpp"
#include "resmgr/controller/replica/migrations.hpp"
#include "resmgr/controller/replica/replica.hpp"
#include "resmgr/controller/replica/shutdown_locks.hpp"
#include "resmgr/executor/core.hpp"
#include "resmgr/history/entry_id.hpp"
#include "resmgr/history/resource_state.hpp"
#include "resmgr/model/fence_agent_traits.hpp"
#include "resmgr/model/instance_name.hpp"
#include "resmgr/model/ocf.hpp"
#include "resmgr/model/text_validation.hpp"
#include "resmgr/model/unfencing_attributes.hpp"

namespace relevo::controller {
namespace {

/// Returns whether a node has been unfenced, or a fence device may provide unfencing. It evaluates no rule.
bool uses_unfencing(const cib::Document& cib) {
  const auto provides = [](const pugi::xml_node& element) {
    return xml::attribute_or(element, "name") == "provides" || model::unfences_automatically(xml::attribute_or(element, "type"));
  };
  return attributes::any_node_has(cib, model::unfenced_attribute) || cib.section("resources").find_node(provides);
}

constexpr std::size_t remembered_refusals = 32;
/// pugixml frees a memory page only when all its elements are gone. An occasional copy compacts the document.
constexpr std::uint64_t changes_between_copies = 64;

bool is_number(std::string_view text) {
  return !text.empty() && std::all_of(text.begin(), text.end(), [](char c) { return c >= '0' && c <= '9'; });
}

/// The parts of a bundle stand nowhere in the configuration: `web-0`, `web-docker-0`, `web-ip-192.168.1.2`.
bool is_bundle_part(std::string_view recorded, std::string_view bundle) {
  if (!recorded.starts_with(bundle) || !recorded.substr(bundle.size()).starts_with('-')) return false;
  const auto part = recorded.substr(bundle.size() + 1);
  if (part.starts_with("ip-")) return part.find('.') != std::string_view::npos;  // also for the colons of IPv6: no id may hold them
  for (const std::string_view container : {"docker-", "podman-", "rkt-"})
    if (part.starts_with(container)) return is_number(part.substr(container.size()));
  return is_number(part);
}

}  // namespace

/// What a cleanup named. Found in the configuration once: there may be thousands of results to ask it about.
class NamedResource {
 public:
  NamedResource(const cib::Document& cib, const std::string& name) : name_(name) {
    const auto element = cib.section("resources").find_node([&](const pugi::xml_node& node) { return xml::attribute_or(node, "id") == name; });
    is_bundle_ = std::string_view(element.name()) == "bundle";
    for (const auto& found : element.select_nodes(".//primitive")) primitives_.emplace(xml::attribute_or(found.node(), "id"));
  }
  /// Results are recorded by primitive and instance.
  [[nodiscard]] bool has(std::string_view recorded) const {
    const auto primitive = model::primitive_id(recorded);
    return name_.empty() || recorded == name_ || primitive == name_ || primitives_.contains(primitive) || (is_bundle_ && is_bundle_part(recorded, name_));
  }

 private:
  std::string name_;  ///< empty: all of them
  bool is_bundle_ = false;
  std::set<std::string, std::less<>> primitives_;
};

CommandOutcome Replica::apply(const Command& command, NodeId from) {
  CommandOutcome outcome;
  auto& last = commands_[from];
  if (last.instance != command.instance) last = {command.instance, 0, {}};
  if (command.id <= last.id && std::erase(last.refused, command.id) == 0) {
    outcome.repeated = true;
    outcome.answer = cib_.version();
    // The newest entry may be too old for an order with `since_ring`. Its client repeats the request.
    if (const auto* fence = std::get_if<FenceRequest>(&command.what); fence != nullptr && fence->order.since_ring == 0)
      if (const auto* known = fences_.newest(fence->order.node)) outcome.fence = known->number;
    return outcome;
  }
  last.id = std::max(last.id, command.id);
  // Also what changes nothing is part of the state that is compared.
  ++position_;
  if (const auto* change = std::get_if<cib::Change>(&command.what))
    outcome.answer = run(*change, outcome.configuration_changed);
  else if (const auto* cleanup = std::get_if<CleanupRequest>(&command.what))
    outcome.answer = run(*cleanup);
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
  return may_change() ? TicketRevocations{} : revoked_tickets(cib_, change);
}

Answer Replica::run(const cib::Change& change, bool& configuration_changed) {
  const bool has_full_rights = may_change();
  if (!has_full_rights && !(takes_only_attributes() && changes_only_attributes(cib_, change)) &&
      revocations_without_votes(change).empty()) {
    return Error{misses_memory()   ? msg::controller::absent_node_may_be_newer()
                 : unfenced_peer() ? msg::controller::peer_not_fenced_yet(name_of(*unfenced_peer()))
                 : quorum_.quorate ? msg::controller::too_few_resource_managers()
                                   : msg::controller::no_quorum(quorum_reason()),
                 ErrorKind::no_quorum};
  }
  auto applied = cib::try_change(cib_, change);
  if (!applied) return applied.error();
  const auto before = cib_.version();
  if (cib::ignores_status(change)) {
    cib::commit_in_place(cib_, change, *applied);
    read_properties();
    if (applied->changed && cib_.version().epoch % changes_between_copies == 0) set_cib(cib_.clone());
  } else {
    set_cib(std::move(applied->document));
  }
  configuration_changed = applied->configuration_changed;
  if (configuration_changed) trail_.record_change(partition_hash(ring_.ring, together_), before, cib_.version());
  // Rule P7. A node that was in sync and has cut its peer off from the storage must win, so its changes count.
  if (configuration_changed && has_full_rights) unranked_epochs_ = 0;
  if (configuration_changed && !has_full_rights && peer_that_may_be_ahead() && (unseen_peer_ || !still_fencing_peer_))
    unranked_epochs_ += cib_.version().epoch - before.epoch;
  if (applied->changed) {
    ++position_;
    idle_ = false;
  }
  if (configuration_changed) forget_removed_nodes();
  if (configuration_changed && fences_.has_pending()) review_fences();
  return cib_.version();
}

Answer Replica::run(const CleanupRequest& cleanup) {
  Cleaned cleaned;
  if (!cleanup.node.empty() && !node_of(cleanup.node))
    return Error{msg::controller::unknown_node(cleanup.node), ErrorKind::not_found};
  const NamedResource named(cib_, cleanup.resource);
  // What is recorded of an absent node goes only when somebody names it, and so vouches for it.
  const auto node = node_of(cleanup.node);
  for (const auto& member : seniority_)
    if (cleanup.node.empty() || member.node == *node) clean(member.node, named, cleanup.refresh, cleaned);
  const auto is_it = [&](const groups::Member& member) { return member.node == *node; };
  const bool is_absent = !cleanup.node.empty() && std::none_of(seniority_.begin(), seniority_.end(), is_it);
  if (is_absent) clean(*node, named, cleanup.refresh, cleaned);
  if (!cleaned.items.empty()) touch();
  return cleaned;
}

void Replica::clean(NodeId node, const NamedResource& named, bool refresh, Cleaned& cleaned) {
  const auto uuid = uuid_of(node);
  // Rule P8 in docs/internals/safety.md. The node could leave or be unfenced before the probes have restored its history.
  const bool is_protected = is_member(node);
  const bool may_leave = is_protected && is_shutting_down(node);
  const bool awaits_unfencing = is_protected &&
                                !attributes::transient(cib_, uuid, model::unfenced_attribute) &&
                                uses_unfencing(cib_);
  if (refresh && !is_member(node))
    for (auto& resource : confirm_erased_resources(cib_, uuid, [&](const std::string& id) { return named.has(id); }))
      if (!history().find(uuid, resource).last()) cleaned.items.push_back({std::move(resource), name_of(node)});
  ErasedHistory erased;
  for (const auto& resource : recorded_resources(cib_, uuid)) {
    if (!named.has(resource)) continue;
    // Only this entry tells the target that the resource may still arrive.
    if (is_member(node) && last_migration(history(), uuid, resource).is_pending()) {
      if (forget_failures(cib_, uuid, resource)) touch();
      continue;
    }
    const bool has_failed = has_failure(history(), uuid, resource) || has_uncounted_failure(history(), uuid, resource);
    if (!refresh && !has_failed) continue;
    if (const auto entries = history().find(uuid, resource); !entries.last() || op_history::may_be_active(entries)) {
      // A cleanup of a failed stop is the way to repeat that stop, which a node that is leaving still needs.
      if (may_leave && entries.last().task() != "stop") continue;
      if (awaits_unfencing) attributes::set_transient(cib_, uuid, model::unknown_resources_attribute, "true");
    }
    if (is_protected) erased.add(history().find(uuid, resource));
    forget_resource(history(), uuid, resource);
    forget_failures(cib_, uuid, resource);
    cleaned.items.push_back({resource, name_of(node)});
  }
  erased.store(cib_, uuid);
}

Answer Replica::run(const AttributeRequest& attribute) {
  const auto node = node_of(attribute.node);
  if (!node) return Error{msg::controller::unknown_node(attribute.node), ErrorKind::not_found};
  const auto uuid = uuid_of(*node);
  // A control character would make the CIB unreadable for every tool.
  const auto name = model::replace_invalid_bytes(attribute.name);
  const bool changed = attribute.value
                           ? attributes::set_transient(cib_, uuid, name, model::replace_invalid_bytes(*attribute.value))
                           : attributes::remove_transient(cib_, uuid, name);
  if (changed && !attributes::is_private_name(name)) touch();
  return Done{};
}

bool Replica::apply(const OpRequest& request) {
  const auto node = node_of(request.node);
  const auto& op = request.operation;
  if (!node) return false;
  const bool starts = op.task == "start" || op.task == "promote" || op.task == "migrate_from";
  const bool is_leaving = op.task == "migrate_from" ? !may_complete_migration(request.node, op.resource) : is_shutting_down(*node);
  // It was ordered after something that its sender did not know yet.
  if (starts && (is_leaving || (!may_act() && !may_start_without_quorum(op.resource)))) return false;
  if (starts && is_being_fenced(request.node)) return false;
  // The lock has expired while its node is absent.
  if (op.task == forget_task && !is_member(*node) && remove_shutdown_lock(history(), uuid_of(*node), op.resource)) {
    touch();
    return true;
  }
  if (!is_member(*node)) return false;
  if (const auto target = migration_target(op); !target.empty()) {
    if (!accepts_migration(target)) return false;
    attributes::set_transient(cib_, uuid_of(*node_of(target)), arrival_attribute(op.resource), request.node);
  }
  const auto uuid = uuid_of(*node);
  write_down(request, uuid);
  touch();
  return true;
}

// Rule P5 keeps the target of a migration in the cluster, so it may complete that migration during its shutdown.
bool Replica::may_complete_migration(const std::string& target, const std::string& resource) const {
  const auto node = node_of(target);
  if (!node || !is_shutting_down(*node)) return true;
  return attributes::transient(cib_, uuid_of(*node), arrival_attribute(resource));
}

bool Replica::accepts_migration(const std::string& target) const {
  const auto node = node_of(target);
  return node && is_member(*node) && !is_shutting_down(*node) && !is_being_fenced(target);
}

// A new DC repeats a pending stop. If the first one has ended, the node may leave before it answers again, and a
// pending entry would get it fenced.
bool Replica::is_repeated_last_stop(const OpRequest& request, const std::string& uuid) {
  return request.operation.task == "stop" && is_shutting_down(*node_of(request.node)) &&
         !op_history::may_be_active(history().find(uuid, request.operation.resource));
}

void Replica::write_down(const OpRequest& request, const std::string& uuid) {
  const auto& op = request.operation;
  if (op.task == "cancel") {
    forget_recurring(history(), uuid, op.resource, cancelled_task(op), op.interval);
  } else if (op.task == clear_failures_task) {
    forget_failures(cib_, uuid, op.resource);
    // A failure can expire before its recovery has begun, and a recurring operation reports only changes.
    forget_failed_recurring(history(), uuid, op.resource);
    forget_last_failure(history(), uuid, op.resource);
  } else if (op.task == forget_task) {
    forget_resource(history(), uuid, op.resource);
  } else if (!is_repeated_last_stop(request, uuid)) {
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
  if (!is_member(*node) && standing(cib_, uuid) == Standing::left) return false;
  record(history(), uuid, message.node, message.result);
  update_shutdown_locks(history(), uuid, message.result);
  const auto& op = message.result.operation;
  if (op_history::is_migration_step(op.task) && message.result.status == model::OpStatus::cancelled) {
    auto entries = history().find(uuid, op.resource);
    entries.remove(entries.find(op_history::operation_key(op.resource, op.task, {})));
  }
  for (const auto& id : obsolete_migration_entries(message.result)) {
    auto entries = history().find(uuid, op.resource);
    if (const auto entry = entries.find(id); entry.status() == model::OpStatus::done && entry.rc() == model::ocf_ok) entries.remove(entry);
  }
  const auto arrival = arrival_attribute(op.resource);
  if (attributes::transient(cib_, uuid, arrival) && settles_arrival(history(), message.result))
    attributes::remove_transient(cib_, uuid, arrival);
  const bool counted = count_failure(cib_, uuid, message.result);
  touch();
  return counted || is_failure(message.result);
}

void Replica::apply(const NodeShutdown& shutdown) {
  attributes::set_transient(cib_, uuid_of(shutdown.node), "shutdown", fmt::format("{}", shutdown.at.seconds));
  touch();
}

bool Replica::apply(const NodeLost& lost) {
  if (standing(cib_, uuid_of(lost.node)) != Standing::process_gone && !may_fence_pending_node(lost.node)) return false;
  mark(lost.node, Standing::lost);
  touch();
  return true;
}

void Replica::apply(const Idle& idle) {
  if (idle.position != position_) return;
  idle_ = true;
  // Rule P8. The probes of the last cleanup have ended. No plan depends on its record now, so the cluster stays idle.
  for (const auto& member : seniority_)
    if (clear_erased_history(cib_, uuid_of(member.node))) count_update(cib_);
}

bool Replica::apply(const Proceed& proceed) {
  if (proceed.ring != ring_.ring || unheard().empty()) return false;
  established_ = true;
  // The nodes of a cluster that is only now coming up are not new: they may have run resources before.
  if (ensure_nodes(false)) count_configuration(cib_);
  touch();
  refresh_rights();
  return true;
}

}  // namespace relevo::controller

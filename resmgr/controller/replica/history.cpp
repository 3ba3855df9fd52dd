// lrm_rsc_op entries: when which is written, replaced and removed.
#include "resmgr/controller/replica/history.hpp"

#include <fmt/format.h>

#include "common/base/link_exit_reasons.hpp"
#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/controller/replica/history_entry.hpp"
#include "resmgr/controller/replica/messages.hpp"
#include "resmgr/history/entry_id.hpp"
#include "resmgr/history/node_history.hpp"
#include "resmgr/history/resource_state.hpp"
#include "resmgr/model/ocf.hpp"

namespace relevo::controller {
namespace {

using executor::OperationResult;
using model::OpStatus;

void set_agent(op_history::ResourceEntries resource, const executor::Operation& operation) {
  xml::set_attribute(resource.element(), "type", operation.type);
  xml::set_attribute(resource.element(), "class", operation.klass);
  if (!operation.provider.empty()) xml::set_attribute(resource.element(), "provider", operation.provider);
}

void remove_recurring(op_history::ResourceEntries resource) {
  resource.remove_if([](op_history::Entry entry) { return entry.is_recurring() && !entry.is_last_failure(); });
}

/// A recurring operation whose first result is a failure is not pending any more, and has no good entry either.
void remove_pending(op_history::ResourceEntries resource, const executor::Operation& operation) {
  const auto entry = resource.find(op_history::operation_key(operation.resource, operation.task, operation.interval));
  if (entry.is_pending()) resource.remove(entry);
}

/// Renames the last entry if `next_task` is about to replace it, unless a later reload has the parameters in effect.
void keep_last_parameters(op_history::ResourceEntries resource, std::string_view next_task) {
  if (next_task != "promote" && next_task != "demote") return;
  const auto last = resource.last();
  if (!keeps_parameters(last.task(), last.status().value_or(OpStatus::pending), last.rc().value_or(model::ocf_error), next_task))
    return;
  const auto id = op_history::last_parameters_id(resource.id());
  const auto kept = resource.find(id);
  if (kept.call_id() > last.call_id()) return;
  resource.remove(kept);
  xml::set_attribute(last.element(), "id", id);
}

/// A one-shot operation that was dropped before it ran leaves nothing; a recurring one leaves with its entry.
void forget_cancelled(HistoryView view, std::string_view uuid, const executor::Operation& operation) {
  if (operation.interval.count() > 0)
    return forget_recurring(view, uuid, operation.resource, operation.task, operation.interval);
  auto entries = view.find(uuid, operation.resource);
  const auto entry = entries.last();
  if (entry.task() == operation.task && entry.is_pending()) entries.remove(entry);
}

}  // namespace

bool hides(std::string_view task, bool is_pending, const OperationResult& result) {
  const auto& op = result.operation;
  if (!is_pending || task == "monitor" || task == op.task || op.interval.count() != 0) return false;
  // A node runs the operations of a resource in order, so a finished operation is older than a pending one.
  return op.task == "monitor" || result.status != OpStatus::pending;
}

bool is_record_only(std::string_view task) { return task == clear_failures_task || task == forget_task; }

bool is_recorded(std::string_view task) { return task != "notify" && !is_record_only(task); }

std::string cancelled_task(const executor::Operation& cancel) {
  const auto named = cancel.meta.find("operation");
  return named != cancel.meta.end() ? named->second : "monitor";
}

bool is_failure(const OperationResult& result) {
  if (result.status == OpStatus::pending || result.status == OpStatus::cancelled) return false;
  if (!is_recorded(result.operation.task)) return false;
  const bool is_probe = result.operation.task == "monitor" && result.operation.interval.count() == 0;
  const bool tells_state = model::means_running(result.rc) || result.rc == model::ocf_not_running;
  if (is_probe && tells_state) return false;  // what it found may be news, but nothing failed
  return result.rc != result.operation.expected_rc || result.status == OpStatus::timeout;
}

bool keeps_parameters(std::string_view task, OpStatus status, int rc, std::string_view next_task) {
  return (next_task == "promote" || next_task == "demote") && (task == "start" || task == "monitor") &&
         status == OpStatus::done && (rc == model::ocf_ok || rc == model::ocf_promoted);
}

std::vector<std::string> entry_ids(const OperationResult& result) {
  const auto& op = result.operation;
  // A reload must not replace the last operation, which may be the only entry that shows the promoted role. It can
  // be repeated at any time, so it needs no pending entry.
  if (model::is_reload(op.task)) {
    if (result.status == OpStatus::pending) return {};
    return {is_failure(result) ? op_history::last_failure_id(op.resource) : op_history::last_parameters_id(op.resource)};
  }
  const bool once = op.interval.count() == 0;
  std::vector<std::string> ids;
  // Both halves of a migration are kept under names of their own: what they mean depends on the other one.
  if (op_history::is_migration_step(op.task))
    ids.push_back(op_history::operation_key(op.resource, op.task, op.interval));
  else if (is_failure(result)) {
    // A failed recurring operation leaves its last good entry in place.
    ids.push_back(op_history::last_failure_id(op.resource));
    if (once) ids.push_back(op_history::last_id(op.resource));
  } else {
    ids.push_back(once ? op_history::last_id(op.resource)
                       : op_history::operation_key(op.resource, op.task, op.interval));
  }
  return ids;
}

OperationResult pending(const executor::Operation& operation, WallTime at) {
  OperationResult result;
  result.operation = operation;
  result.call_id = -1;
  result.rc = model::ocf_unknown;
  result.status = OpStatus::pending;
  result.last_rc_change = result.last_run = at;
  return result;
}

OperationResult not_executed(const executor::Operation& operation, WallTime at) {
  auto result = pending(operation, at);
  result.status = OpStatus::cancelled;
  return result;
}

void record(HistoryView view, std::string_view uuid, std::string_view node, const OperationResult& result) {
  const auto& op = result.operation;
  if (!is_recorded(op.task)) return;
  if (result.status == OpStatus::cancelled) return forget_cancelled(view, uuid, op);
  auto resource = view.find_or_create(uuid, op.resource);
  if (!resource) return;
  set_agent(resource, op);
  if (op.task == "stop") {
    remove_recurring(resource);
    resource.remove(resource.find(op_history::last_parameters_id(op.resource)));
  }
  keep_last_parameters(resource, op.task);
  if (is_failure(result)) remove_pending(resource, op);
  for (const auto& id : entry_ids(result)) {
    const auto entry = resource.find(id);
    if (hides(entry.task(), entry.is_pending(), result)) continue;
    resource.remove(entry);
    write_entry(resource.append(id), node, result);
  }
}

void replace_history(HistoryView view, std::string_view uuid, std::string_view node,
                     const std::vector<OperationResult>& history) {
  view.erase(uuid);
  if (!view.node(uuid).create()) return;
  HistoryIndex index;
  for (const auto& result : history) record({view.cib(), &index}, uuid, node, result);
}

void forget_recurring(HistoryView view, std::string_view uuid, std::string_view resource, std::string_view task,
                      std::chrono::milliseconds interval) {
  auto entries = view.find(uuid, resource);
  entries.remove(entries.find(op_history::operation_key(resource, task, interval)));
}

void forget_all_recurring(HistoryView view, std::string_view uuid, std::string_view resource) {
  remove_recurring(view.find(uuid, resource));
}

void forget_failed_recurring(HistoryView view, std::string_view uuid, std::string_view resource) {
  auto entries = view.find(uuid, resource);
  const auto failure = entries.last_failure();
  if (!failure.is_recurring()) return;
  const auto interval = failure.interval().value_or(std::chrono::milliseconds::zero());
  const auto good = entries.find(op_history::operation_key(resource, failure.task(), interval));
  if (!good.is_pending() && good.call_id() <= failure.call_id()) entries.remove(good);
}

bool forget_last_failure(HistoryView view, std::string_view uuid, std::string_view resource) {
  auto entries = view.find(uuid, resource);
  return entries.remove(entries.last_failure());
}

bool forget_resource(HistoryView view, std::string_view uuid, std::string_view resource) {
  return view.remove(uuid, resource);
}

bool has_pending(const cib::Document& cib, std::string_view uuid) { return HistoryView(cib).node(uuid).has_pending(); }

std::vector<std::string> recorded_resources(const cib::Document& cib, std::string_view uuid) {
  std::vector<std::string> names;
  for (const auto resource : HistoryView(cib).node(uuid).resources()) names.emplace_back(resource.id());
  return names;
}

std::vector<LinkFailure> link_failures(const cib::Document& cib, std::string_view uuid,
                                       const std::map<std::string, UserMessage>& own_reasons) {
  std::vector<LinkFailure> found;
  for (const auto resource : HistoryView(cib).node(uuid).resources()) {
    const auto id = resource.id();
    const auto text = resource.last_failure().exit_reason();
    const auto own = own_reasons.find(std::string(id));
    const bool is_own = own != own_reasons.end() && own->second.text() == text;
    if (const auto link = missing_link(is_own ? own->second : verbatim(text)))
      found.push_back({std::string(id), *link});
  }
  return found;
}

bool has_failure(HistoryView view, std::string_view uuid, std::string_view resource) {
  return view.find(uuid, resource).last_failure() ||
         !attributes::transient_names(view.cib(), uuid, fmt::format("fail-count-{}#", resource)).empty();
}

bool has_uncounted_failure(HistoryView view, std::string_view uuid, std::string_view resource) {
  for (const auto entry : view.find(uuid, resource).entries())
    if (entry.is_stop_only() || (op_history::is_migration_step(entry.task()) && !entry.is_pending() &&
                                 (entry.status() != OpStatus::done || !entry.has_rc(model::ocf_ok))))
      return true;
  return false;
}

}  // namespace relevo::controller

// Bookkeeping of the local executor's operations. Nothing is removed from the actives without proof that it is down.
#include "resmgr/controller/local/local.hpp"

#include <algorithm>

#include "resmgr/controller/replica/erased_history.hpp"
#include "resmgr/controller/replica/history.hpp"
#include "resmgr/executor/core.hpp"
#include "resmgr/history/entry_id.hpp"
#include "resmgr/model/address_agent.hpp"
#include "resmgr/model/ocf.hpp"

namespace relevo::controller {
namespace {

bool is_recurring(const executor::Operation& operation) { return operation.interval.count() > 0; }

bool shows_activity(const executor::OperationResult& result) {
  if (result.operation.task != "monitor") return false;
  return model::means_running(result.rc) || model::means_promoted(result.rc);
}

/// Does for the local history what record() does for the CIB.
void keep_last_parameters(std::map<std::string, executor::OperationResult>& entries, const executor::Operation& next) {
  if (next.task != "promote" && next.task != "demote") return;
  const auto last = entries.find(op_history::last_id(next.resource));
  if (last == entries.end()) return;
  const auto& result = last->second;
  if (!keeps_parameters(result.operation.task, result.status, result.rc, next.task)) return;
  auto& kept = entries[op_history::last_parameters_id(next.resource)];
  if (kept.call_id <= result.call_id) kept = result;
}

}  // namespace

void LocalHistory::began(const executor::Operation& operation, WallTime at) {
  if (!is_recurring(operation))
    ++in_flight_[{operation.resource, op_history::operation_name(operation.task, operation.interval)}];
  write(pending(operation, at));
  unsettled_.began(operation);
  if (operation.task == "monitor") {
    auto& longest = monitor_timeouts_[operation.resource];
    const auto active = actives_.find(operation.resource);
    if (active != actives_.end() && operation.timeout > std::max(longest, active->second.operation.timeout))
      changed_.insert(operation.resource);
    longest = std::max(longest, operation.timeout);
  }
  const auto& task = operation.task;
  if (task == "start" || task == "promote" || task == "migrate_from") assume_active(operation);
}

void LocalHistory::ended(const executor::OperationResult& result) {
  const auto& op = result.operation;
  if (!is_recurring(op)) {
    const auto found = in_flight_.find({op.resource, op_history::operation_name(op.task, op.interval)});
    if (found != in_flight_.end() && --found->second == 0) in_flight_.erase(found);
  }
  unsettled_.ended(result);
  if (is_outdated(result)) return;
  if (result.status == model::OpStatus::cancelled) return cancelled(op.resource, op.task, op.interval);
  write(result);
  learn(result);
}

void LocalHistory::cancelled(const std::string& resource, const std::string& task, std::chrono::milliseconds interval) {
  const auto found = entries_.find(resource);
  if (found == entries_.end()) return;
  auto& entries = found->second;
  if (interval.count() > 0 || op_history::is_migration_step(task)) {
    entries.erase(op_history::operation_key(resource, task, interval));
    return;
  }
  const auto last = entries.find(op_history::last_id(resource));
  const bool same = last != entries.end() && last->second.operation.task == task;
  if (same && last->second.status == model::OpStatus::pending) entries.erase(last);
}

std::vector<executor::Operation> LocalHistory::forget(const std::string& resource) {
  std::vector<executor::Operation> recurring;
  const auto forgotten = entries_.extract(resource);
  if (forgotten.empty()) return recurring;
  const auto& entries = forgotten.mapped();
  for (const auto& [id, result] : entries) {
    const auto& op = result.operation;
    const auto own = entries.find(op_history::operation_key(resource, op.task, op.interval));
    const bool is_pending = own != entries.end() && own->second.status == model::OpStatus::pending;
    if (is_recurring(op) && !is_pending) recurring.push_back(op);
  }
  return recurring;
}

void LocalHistory::forget_failure(const std::string& resource) {
  const auto found = entries_.find(resource);
  if (found == entries_.end()) return;
  const auto failure = found->second.extract(op_history::last_failure_id(resource));
  if (failure.empty() || !is_recurring(failure.mapped().operation)) return;
  // See forget_failed_recurring(). A sync would otherwise bring the entry back.
  const auto& operation = failure.mapped().operation;
  const auto call_id = failure.mapped().call_id;
  const auto good = found->second.find(op_history::operation_key(resource, operation.task, operation.interval));
  if (good != found->second.end() && good->second.status != model::OpStatus::pending && good->second.call_id <= call_id)
    found->second.erase(good);
}

void LocalHistory::forget_success(const std::string& resource, const std::string& id) {
  const auto found = entries_.find(resource);
  if (found == entries_.end()) return;
  const auto entry = found->second.find(id);
  if (entry != found->second.end() && entry->second.status == model::OpStatus::done && !is_failure(entry->second)) found->second.erase(entry);
}

/// What was started is what must be stopped: a promotion or a monitor with parameters of its own does not take its
/// place.
void LocalHistory::assume_active(const executor::Operation& operation) {
  const bool promotes = operation.task == "promote";
  const auto found = actives_.find(operation.resource);
  if (found == actives_.end() || operation.task == "start" || operation.task == "migrate_from") {
    Active active{operation, promotes};
    // actives() marks a promoted resource by this task, so it must not outlast a demotion.
    if (promotes) active.operation.task = "start";
    actives_.insert_or_assign(operation.resource, std::move(active));
    changed_.insert(operation.resource);
  } else if (promotes) {
    set_promoted(operation.resource, true);
  }
}

void LocalHistory::set_promoted(const std::string& resource, bool promoted) {
  const auto found = actives_.find(resource);
  if (found != actives_.end() && std::exchange(found->second.promoted, promoted) != promoted) changed_.insert(resource);
}

void LocalHistory::write(const executor::OperationResult& result) {
  const auto& op = result.operation;
  if (!is_recorded(op.task)) return;
  auto& entries = entries_[op.resource];
  if (op.task == "stop" || (result.status == model::OpStatus::pending && executor::ends_recurring(op.task))) {
    std::erase_if(entries, [](const auto& entry) {
      return is_recurring(entry.second.operation) && !op_history::is_last_failure_id(entry.first);
    });
  }
  if (op.task == "stop") entries.erase(op_history::last_parameters_id(op.resource));
  keep_last_parameters(entries, op);
  const auto own = entries.find(op_history::operation_key(op.resource, op.task, op.interval));
  const bool was_pending = own != entries.end() && own->second.status == model::OpStatus::pending;
  if (is_failure(result) && was_pending) entries.erase(own);
  for (const auto& id : entry_ids(result)) {
    const auto there = entries.find(id);
    const bool pending_there = there != entries.end() && there->second.status == model::OpStatus::pending;
    if (pending_there && hides(there->second.operation.task, true, result)) continue;
    // A sync replaces the shared history with this one, so it needs the same rule.
    if (there != entries.end() && !pending_there && result.status == model::OpStatus::pending &&
        outlasts_pending_probe(there->second.operation.task, there->second.rc, op))
      continue;
    entries.insert_or_assign(id, result);
  }
}

void LocalHistory::learn(const executor::OperationResult& result) {
  const auto& op = result.operation;
  const bool stopped = op.task == "stop" && result.rc == model::ocf_ok && result.status == model::OpStatus::done;
  // An address whose interface has no carrier is reported as not running, but is still configured until its stop.
  const bool may_lack_carrier =
      is_recurring(op) && is_failure(result) && model::is_address_agent(op.klass, op.provider, op.type);
  const bool seen_down = op.task == "monitor" && result.rc == model::ocf_not_running && !may_lack_carrier;
  if (shows_activity(result)) {
    assume_active(op);
    // After a refresh, the DC takes the parameters of the probe for those of the running resource. The probe after a
    // restart of this process must report the same ones, or the DC would restart the resource.
    auto& known = actives_.at(op.resource).operation;
    if (!is_recurring(op) && !is_starting(op.resource) && executor::adopt_definition(known, op))
      changed_.insert(op.resource);
    if (!is_in_flight(op.resource, "promote")) set_promoted(op.resource, model::means_promoted(result.rc));
  } else if (model::is_reload(op.task) && !is_failure(result)) {
    if (const auto active = actives_.find(op.resource); active != actives_.end() && !is_starting(op.resource)) {
      active->second.operation.parameters = op.parameters;
      changed_.insert(op.resource);
      // In a sync, another entry can replace that of the reload. It must not show the parameters of the start.
      for (auto& [id, entry] : entries_[op.resource])
        if (!is_recurring(entry.operation) && entry.status == model::OpStatus::done && !is_failure(entry))
          entry.operation.parameters = op.parameters;
    }
  } else if (op.task == "demote" && result.rc == model::ocf_ok && result.status == model::OpStatus::done) {
    set_promoted(op.resource, false);
  } else if ((stopped || seen_down) && !is_starting(op.resource)) {
    if (actives_.erase(op.resource) > 0) changed_.insert(op.resource);
  }
}

bool LocalHistory::is_outdated(const executor::OperationResult& result) const {
  const auto& op = result.operation;
  if (op.task == "demote") return !is_failure(result) && is_in_flight(op.resource, "promote");
  return op.task == "stop" && is_starting(op.resource);
}

const executor::Operation* LocalHistory::running(const std::string& resource) const {
  const auto found = actives_.find(resource);
  const bool stays = found != actives_.end() && !is_starting(resource) && !is_in_flight(resource, "stop");
  return stays ? &found->second.operation : nullptr;
}

const executor::OperationResult* LocalHistory::last_result(const std::string& resource) const {
  const auto found = entries_.find(resource);
  if (found == entries_.end()) return nullptr;
  const auto last = found->second.find(op_history::last_id(resource));
  return last != found->second.end() ? &last->second : nullptr;
}

bool LocalHistory::is_in_flight(const std::string& resource, std::string_view task) const {
  return in_flight_.contains({resource, op_history::operation_name(task, std::chrono::milliseconds(0))});
}

bool LocalHistory::is_starting(const std::string& resource) const {
  return is_in_flight(resource, "start") || is_in_flight(resource, "promote") || is_in_flight(resource, "migrate_from");
}

std::vector<executor::OperationResult> LocalHistory::entries() const {
  // Failures first: record() lets a failed one-shot operation write the resource's last entry too.
  std::vector<executor::OperationResult> all;
  for (const auto& [resource, entries] : entries_) {
    const auto failure = entries.find(op_history::last_failure_id(resource));
    if (failure != entries.end()) all.push_back(failure->second);
    // record() writes a kept start as the last operation, and so does an earlier release with a reload. The real last
    // operation must follow and replace it.
    const auto parameters = entries.find(op_history::last_parameters_id(resource));
    if (parameters != entries.end() && entries.contains(op_history::last_id(resource))) all.push_back(parameters->second);
    for (const auto& [id, result] : entries)
      if (!op_history::is_last_failure_id(id) && !op_history::is_last_parameters_id(id)) all.push_back(result);
  }
  return all;
}

std::map<std::string, UserMessage> LocalHistory::failure_reasons() const {
  std::map<std::string, UserMessage> reasons;
  for (const auto& [resource, entries] : entries_)
    if (const auto failure = entries.find(op_history::last_failure_id(resource)); failure != entries.end())
      reasons.emplace(resource, failure->second.exit_reason);
  return reasons;
}

bool LocalHistory::has_actives_besides(const std::set<std::string>& others) const {
  return std::any_of(actives_.begin(), actives_.end(),
                     [&](const auto& active) { return !others.contains(active.first); });
}

bool LocalHistory::may_have_active(const std::function<bool(const executor::Operation&)>& matches) const {
  return std::ranges::any_of(actives_, [&](const auto& active) { return matches(active.second.operation); }) ||
         std::ranges::any_of(unsettled_.operations(), matches);
}

executor::Operation LocalHistory::saved_form(const Active& active) const {
  auto operation = active.operation;
  if (active.promoted) operation.task = "promote";
  if (const auto monitor = monitor_timeouts_.find(operation.resource); monitor != monitor_timeouts_.end())
    operation.timeout = std::max(operation.timeout, monitor->second);
  return operation;
}

std::vector<executor::Operation> LocalHistory::actives() const {
  std::vector<executor::Operation> all;
  for (const auto& [resource, active] : actives_) all.push_back(saved_form(active));
  return all;
}

std::vector<executor::Operation> LocalHistory::actives_without_entries() const {
  std::vector<executor::Operation> missing;
  // The entry of a recurring monitor does not count, because it ends with the process.
  const auto is_lasting = [](const auto& entry) {
    return !is_recurring(entry.second.operation) && !op_history::is_last_parameters_id(entry.first);
  };
  for (const auto& [resource, active] : actives_)
    if (const auto found = entries_.find(resource); found == entries_.end() || std::ranges::none_of(found->second, is_lasting))
      missing.push_back(saved_form(active));
  return missing;
}

void LocalHistory::discard_saved(const std::string& resource) {
  kept_.erase(resource);
  changed_.insert(resource);
}

void LocalHistory::keep_saved(const executor::Operation& operation) {
  kept_.insert_or_assign(operation.resource, operation);
  changed_.insert(operation.resource);
}

ActiveChanges LocalHistory::take_changes() {
  ActiveChanges changes;
  for (const auto& resource : std::exchange(changed_, {})) {
    auto& entry = changes[resource];
    if (const auto active = actives_.find(resource); active != actives_.end())
      entry = saved_form(active->second);
    else if (const auto kept = kept_.find(resource); kept != kept_.end())
      entry = kept->second;
  }
  return changes;
}

}  // namespace relevo::controller

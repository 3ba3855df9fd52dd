// Derives the state of a resource from its history entries, without the configuration.
#include "resmgr/history/resource_state.hpp"

#include <cstdint>

#include "resmgr/history/entry_id.hpp"

namespace relevo::op_history {
namespace {

bool reports_promoted(Entry entry) {
  const auto rc = entry.rc().value_or(model::ocf_ok);
  return rc == model::ocf_promoted || rc == model::ocf_failed_promoted || rc == model::ocf_degraded_promoted;
}

bool is_later(Entry entry, Entry other) { return entry.call_id().value_or(0) > other.call_id().value_or(0); }

/// Returns whether the resource may be active after its last non-recurring operation.
bool may_be_active_after(Entry last) {
  const auto rc = last.rc().value_or(model::ocf_ok);
  const bool pending = last.status() == model::OpStatus::pending;
  if (last.task() == "stop") return rc != model::ocf_ok;
  if (last.task() == "monitor")
    return !pending &&
           (rc == model::ocf_ok || rc == model::ocf_error || rc == model::ocf_degraded || reports_promoted(last));
  // No exit code of these operations proves a stop. An agent can return "not running" while its service is still
  // starting, and "not installed" after a package was removed under a running service.
  return last.task() != "start" || last.status() != model::OpStatus::not_installed;
}

/// Returns whether the last operation is a probe that could not tell the state, for example for lack of permissions.
bool has_inconclusive_probe(ResourceEntries resource) {
  const auto last = resource.last();
  if (last.task() != "monitor" || last.is_pending() || may_be_active_after(last)) return false;
  // The scheduler takes these three results of a probe as proof that the resource is not running.
  return !last.has_rc(model::ocf_not_running) && !last.has_rc(model::ocf_not_installed) &&
         !last.has_rc(model::ocf_invalid_parameter);
}

}  // namespace

bool has_known_state(ResourceEntries resource) {
  for (const auto entry : resource.entries())
    if ((!entry.is_pending() || entry.task() != "monitor") && !is_last_parameters_id(entry.id())) return true;
  return false;
}

std::optional<ActiveInstance> certainly_active(ResourceEntries resource) {
  const auto last = resource.last();
  if (!last) return std::nullopt;
  const auto task = last.task();
  const auto rc = last.rc();
  // An entry without a valid status has no result, so it counts as pending.
  const bool is_pending = last.status().value_or(model::OpStatus::pending) == model::OpStatus::pending;
  const auto failure = resource.last_failure();
  const bool failed_since = failure && failure.call_id().value_or(-1) > last.call_id().value_or(-1);
  // A later monitor has found the resource stopped.
  if (!is_pending && failed_since && failure.rc() == model::ocf_not_running) return std::nullopt;

  ActiveInstance instance;
  if (task == "monitor") {
    if (is_pending || (rc != model::ocf_ok && rc != model::ocf_promoted)) return std::nullopt;
    instance.found_by_probe = true;
    instance.promoted = rc == model::ocf_promoted && !failed_since;
    return instance;
  }
  // Other error codes can mean that the agent never ran, which the scheduler may count as stopped.
  instance.operation_failed = !is_pending && rc == model::ocf_error;
  const bool succeeded = !is_pending && rc == model::ocf_ok;
  if ((!is_pending && !succeeded && !instance.operation_failed) || (task == "stop" && succeeded)) return std::nullopt;
  // An instance may be promoted from the request of a promote until a demote has succeeded.
  instance.promoted = (task == "promote" && (is_pending || !failed_since)) || (task == "demote" && !succeeded);
  return instance;
}

bool may_have_arrived(ResourceEntries resource) {
  // A live migration to this node does not replace the entry of the last operation.
  const auto last = resource.last();
  const auto arrival = resource.find(operation_key(resource.id(), "migrate_from", {}));
  return arrival && (arrival.is_pending() || !last || is_later(arrival, last));
}

bool may_be_active(ResourceEntries resource) {
  const auto last = resource.last();
  return (last && (may_be_active_after(last) || has_inconclusive_probe(resource))) || may_have_arrived(resource);
}

bool has_failed_last(ResourceEntries resource) {
  const auto failure = resource.last_failure();
  return failure && (!resource.last() || is_later(failure, resource.last()));
}

bool may_be_promoted(ResourceEntries resource) {
  const auto last = resource.last();
  // A failed stop replaces the entry of the demote before it, so the role is unknown.
  if (last.task() == "promote" || last.task() == "stop" || reports_promoted(last)) return true;
  if (last.task() == "demote" && last.rc().value_or(model::ocf_ok) != model::ocf_ok) return true;
  // A failed probe does not show the role.
  if (has_inconclusive_probe(resource) || (last.task() == "monitor" && last.has_rc(model::ocf_error))) return true;
  const auto failure = resource.last_failure();
  return reports_promoted(failure) && is_later(failure, last);
}

bool newest_entry_shows_active(ResourceEntries resource) {
  std::int64_t newest = 0;
  bool active = false;
  for (const auto entry : resource.entries()) {
    const auto call_id = entry.call_id().value_or(0);
    if (call_id < newest || is_last_parameters_id(entry.id())) continue;
    newest = call_id;
    active = entry.task() == "stop" ? !entry.has_rc(model::ocf_ok)
                                    : !entry.has_rc(model::ocf_not_running) && !entry.has_rc(model::ocf_not_installed);
  }
  return active;
}

}  // namespace relevo::op_history

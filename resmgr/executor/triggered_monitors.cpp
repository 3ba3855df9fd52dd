// Runs a recurring monitor early after an event. Only the monitor's result can report a failure.
#include <utility>

#include "common/message/codes/monitoring.hpp"
#include "resmgr/executor/core.hpp"
#include "resmgr/model/ocf.hpp"

namespace relevo::executor {
namespace {

bool is_expected_result(const Operation& monitor, int rc, model::OpStatus status) {
  if (rc == model::ocf_degraded) rc = model::ocf_ok;
  if (rc == model::ocf_degraded_promoted) rc = model::ocf_promoted;
  return status == model::OpStatus::done && rc == monitor.expected_rc;
}

}  // namespace

void Core::on(const TriggerMonitor& in, Turn& turn) { touch(in.resource).trigger.on_event(in.event, turn.now); }

void Core::on(const SetUnmanaged& in, Turn&) {
  for (const auto& name : std::exchange(unmanaged_, in.resources))
    if (!unmanaged_.contains(name)) touch(name);
}

Core::Recurring* Core::monitor_to_trigger(Resource& resource) {
  Recurring* most_frequent = nullptr;
  for (auto& [key, entry] : resource.recurring) {
    // A monitor that has not reported yet runs anyway, when its start-delay has passed.
    if (!is_monitor(key.task) || entry.report) continue;
    // The failure is known. Another run could return another code, which would raise the fail count again.
    if (!is_expected_result(entry.operation, entry.last_rc, entry.last_status)) return nullptr;
    if (most_frequent == nullptr) most_frequent = &entry;
  }
  return most_frequent;
}

void Core::apply_trigger(const std::string& name, Resource& resource, Turn& turn) {
  // The event waits for all other operations. If they end the monitors, as a stop does, it is dropped below.
  if (!resource.trigger.due() || resource.run || !resource.queue.empty()) return;
  auto* monitor = monitor_to_trigger(resource);
  if (monitor == nullptr) return resource.trigger.clear();
  // An administrator may restart an unmanaged service. The event waits until the resource is managed again.
  if (resource.trigger.is_due(turn.now) && !unmanaged_.contains(name)) monitor->due = turn.now;
}

void Core::begin_trigger(Resource& resource, Run& run, Turn& turn) const {
  const auto& op = run.job.operation;
  if (!run.job.recurring || !is_monitor(op.task)) return;
  if (unmanaged_.contains(op.resource)) return resource.trigger.clear();
  const bool is_first = resource.trigger.is_pending();
  run.event = resource.trigger.on_monitor_begin(turn.now);
  if (is_first && !run.event.empty())
    turn.out.notes.push_back({Level::info, msg::monitoring::triggered(op.resource, run.event)});
}

void Core::finish_trigger(Resource& resource, const Run& run, OperationResult& result, Turn& turn) {
  const auto& op = result.operation;
  // An agent may return from a reload or a notification while the service is still restarting.
  const bool may_restart = op.task.starts_with("reload") || (op.task == "notify" && resource.trigger.is_pending());
  if (may_restart) resource.trigger.postpone(turn.now);
  if (run.event.empty() || run.killed) return;
  if (is_expected_result(op, result.rc, result.status)) return resource.trigger.on_monitor_passed(turn.now);
  // Every release copies the exit reason into its CIB and its history, so the replicas stay identical.
  result.exit_reason = result.exit_reason.empty() ? msg::monitoring::noticed(run.event)
                                                  : msg::monitoring::reason_and_noticed(result.exit_reason, run.event);
}

}  // namespace relevo::executor

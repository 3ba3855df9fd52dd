// Decides when an operation becomes settled, and builds the failure that reports an interrupted one.
#include "resmgr/controller/local/unsettled_operations.hpp"

#include <algorithm>
#include <array>
#include <string_view>

#include "common/message/codes/controller.hpp"
#include "resmgr/controller/replica/history.hpp"
#include "resmgr/executor/batched.hpp"
#include "resmgr/executor/fence_agent.hpp"
#include "resmgr/executor/outcome.hpp"
#include "resmgr/model/ocf.hpp"

namespace relevo::controller {
namespace {

bool changes_resource(const executor::Operation& operation) {
  static constexpr std::array<std::string_view, 8> tasks{"start",      "stop",         "promote", "demote",
                                                         "migrate_to", "migrate_from", "reload",  "reload-agent"};
  // A fence device is started only in the memory of this process.
  return !executor::is_fence_device(operation) && std::find(tasks.begin(), tasks.end(), operation.task) != tasks.end();
}

}  // namespace

void UnsettledOperations::began(const executor::Operation& operation) {
  if (!changes_resource(operation)) return;
  // The whole list is saved at each change, which would take longer than a batch of addresses. An address is never half
  // started, so the probe of the next process shows its state.
  constexpr std::size_t short_list = 8;
  if (entries_.size() >= short_list && executor::is_plain_address(operation) && !entries_.contains(operation.resource))
    return;
  auto& entry = entries_[operation.resource];
  entry.operation = operation;
  ++entry.in_flight;
  changed_ = true;
}

void UnsettledOperations::ended(const executor::OperationResult& result) {
  const auto& operation = result.operation;
  const auto found = entries_.find(operation.resource);
  const bool is_change = changes_resource(operation);
  if (found == entries_.end()) {
    // A probe would not show that a stop has failed.
    if (operation.task == "stop" && is_failure(result) && executor::is_plain_address(operation)) inherit(operation);
    return;
  }
  auto& entry = found->second;
  if (is_change && entry.in_flight > 0) --entry.in_flight;
  // Only a successful result shows the state of the resource, and only if no other change is still running.
  if (entry.in_flight > 0 || result.status != model::OpStatus::done || is_failure(result)) return;
  // After migrate_to the resource may run on the target, and only the history of this node says so. The migration
  // stays unsettled until the stop on this node, or until a cleanup has the resource probed again.
  const bool is_migrating = entry.operation.task == "migrate_to";
  const bool is_monitor = operation.task == "monitor";
  const bool is_probe = is_monitor && operation.interval.count() == 0;
  if (is_migrating ? !is_probe : !is_change && !is_monitor) return;
  entries_.erase(found);
  changed_ = true;
}

void UnsettledOperations::inherit(const executor::Operation& operation) {
  entries_.try_emplace(operation.resource, Entry{operation});
  changed_ = true;
}

std::vector<executor::Operation> UnsettledOperations::operations() const {
  std::vector<executor::Operation> all;
  all.reserve(entries_.size());
  for (const auto& [resource, entry] : entries_) all.push_back(entry.operation);
  return all;
}

executor::Operation probe_of(const executor::Operation& saved) {
  auto probe = saved;
  probe.task = "monitor";
  probe.interval = std::chrono::milliseconds(0);
  probe.start_delay = std::chrono::milliseconds(0);
  probe.expected_rc = model::ocf_not_running;
  probe.transition_key = "0:0:7:00000000-0000-4000-8000-000000000000";
  return probe;
}

executor::OperationResult interrupted_result(const executor::Operation& operation, bool may_be_promoted, WallTime now) {
  executor::OperationResult result;
  result.operation = operation;
  // Without a key and with call id 0, the entry is older than every operation of this process.
  result.operation.transition_key.clear();
  result.call_id = 0;
  if (operation.task == "stop") {
    // A failed stop would have the node fenced, although the agent has reported no failure. After a failed probe the
    // DC repeats the stop, and fences the node only if that stop fails.
    result.operation.task = "monitor";
    result.operation.expected_rc = model::ocf_not_running;
  }
  // Only the entry of a start shows that the resource may be active.
  if (model::is_reload(operation.task)) result.operation.task = "start";
  result.rc = may_be_promoted ? model::ocf_failed_promoted : model::ocf_error;
  result.status = model::OpStatus::error;
  result.exit_reason = msg::controller::operation_interrupted(operation.task);
  result.last_run = result.last_rc_change = now;
  return result;
}

}  // namespace relevo::controller

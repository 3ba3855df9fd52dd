// Decides when a fence call on this node is dropped from its queue, and when its agent is killed.
#include "resmgr/controller/fencing/local_fence_calls.hpp"

#include <algorithm>
#include <utility>

#include "resmgr/controller/fencing/fence_job.hpp"
#include "resmgr/executor/fence_agent.hpp"

namespace relevo::controller {

bool is_unfencing(const executor::Operation& call, const Replica& replica) {
  const auto* entry = replica.fences().find(fence_number(call.transition_key).value_or(0));
  return call.task == "on" && entry != nullptr && entry->record.action == "on";
}

void LocalFenceCalls::began(const executor::Operation& operation, const Replica& replica) {
  if (!executor::is_fence_call(operation)) return;
  const bool unfences = is_unfencing(operation, replica);
  if (!unfences && !executor::is_off_or_reboot(operation)) return;
  auto& calls = (unfences ? unfencings_ : calls_)[operation.transition_key];
  if (const auto target = operation.meta.find("target"); target != operation.meta.end()) calls.target = target->second;
  ++calls.open;
  calls.is_dequeued = false;
}

void LocalFenceCalls::ended(const executor::Operation& operation) {
  if (operation.task != "on" && !executor::is_off_or_reboot(operation)) return;
  auto& calls = operation.task == "on" ? unfencings_ : calls_;
  const auto found = calls.find(operation.transition_key);
  if (found != calls.end() && --found->second.open == 0) calls.erase(found);
}

void LocalFenceCalls::abandon(std::uint64_t number) {
  for (auto& [key, calls] : calls_) calls.is_abandoned = calls.is_abandoned || fence_number(key) == number;
}

bool LocalFenceCalls::has_live_unfencing() const {
  return std::ranges::any_of(unfencings_, [](const auto& entry) { return !entry.second.is_dequeued; });
}

std::vector<CancelFenceCalls> LocalFenceCalls::take_unwanted(const Replica& replica, bool is_connected,
                                                             bool is_current) {
  std::vector<CancelFenceCalls> commands;
  // Rule P9 in docs/internals/safety.md. Another partition may be about to fence the target.
  for (auto& [key, calls] : unfencings_) {
    const auto* entry = replica.fences().find(fence_number(key).value_or(0));
    const bool is_pending = entry != nullptr && entry->record.target == calls.target && entry->is_pending_unfencing();
    if (!(is_pending && is_connected && replica.may_fence()) && !std::exchange(calls.is_dequeued, true))
      commands.push_back({key, true});
  }
  for (auto it = calls_.begin(); it != calls_.end();) {
    auto& [key, calls] = *it;
    const auto* entry = replica.fences().find(fence_number(key).value_or(0));
    // After a merge, the number can belong to a fence of the other partition.
    const bool is_pending = entry != nullptr && entry->record.target == calls.target && entry->is_pending_fence();
    // A fence can end without this call's answer, if this node was cut off meanwhile. Once the target is a member and
    // gets resources again, the agent must not go on to power it off. Until then the agent keeps running, because one
    // that is killed in the middle of a reboot leaves its target off. Rule P15 covers that for an abandoned call.
    const auto target = replica.node_of(calls.target);
    if (calls.is_abandoned || (is_current && !is_pending && target && replica.is_member(*target))) {
      commands.push_back({key, true});
      it = calls_.erase(it);
      continue;
    }
    // A queued call has not reached the device, so dropping it is always safe. It is dropped when its fence has ended,
    // when the target of a planned fence has rejoined, or when this node may no longer fence.
    const bool is_wanted = is_pending && !(entry->planned && entry->returned) && is_connected && replica.may_fence();
    if (!is_wanted && !calls.is_dequeued) commands.push_back({key, false});
    calls.is_dequeued = calls.is_dequeued || !is_wanted;
    ++it;
  }
  return commands;
}

}  // namespace relevo::controller

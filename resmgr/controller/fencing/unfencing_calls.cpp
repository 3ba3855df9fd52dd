// Keeps each unfencing call until its result arrives, or until it has timed out after its node has departed.
#include "resmgr/controller/fencing/unfencing_calls.hpp"

#include <algorithm>
#include <utility>

#include "resmgr/controller/fencing/local_fence_calls.hpp"

namespace relevo::controller {

void UnfencingCalls::on_request(const OpRequest& request, const Replica& replica) {
  const auto& operation = request.operation;
  const auto target = operation.meta.find("target");
  // If the target departs during its own call, the unfencing fails, and the fence history shows that.
  if (!is_unfencing(operation, replica) || target == operation.meta.end() || target->second == request.node) return;
  calls_.push_back({{request.node, target->second, operation.resource, operation.transition_key, operation.timeout}});
  has_changed_ = true;
}

void UnfencingCalls::on_result(const OpResult& message) {
  const auto& operation = message.result.operation;
  const auto is_answered = [&](const Entry& entry) {
    return entry.call.runner == message.node && entry.call.key == operation.transition_key &&
           entry.call.device == operation.resource;
  };
  if (operation.task == "on" && std::erase_if(calls_, is_answered) > 0) has_changed_ = true;
}

void UnfencingCalls::on_departure(const std::string& node, Instant now) {
  // The call may have waited in a queue until now, so its whole timeout counts from here.
  for (auto& entry : calls_)
    if (entry.call.runner == node) entry.interrupted_at = now;
}

void UnfencingCalls::on_cluster_lost(Instant now) {
  for (auto& entry : calls_)
    if (!entry.interrupted_at) entry.interrupted_at = now;
}

void UnfencingCalls::learn(const std::vector<AgedUnfencingCall>& calls, Instant now) {
  // The result of a running call may have been delivered before this list, so each call must end by its timeout.
  for (const auto& [call, age] : calls) {
    const auto known = std::ranges::find(calls_, call, &Entry::call);
    if (known == calls_.end()) {
      calls_.push_back({call, now - age});
      has_changed_ = true;
    } else if (known->interrupted_at) {
      known->interrupted_at = std::max(*known->interrupted_at, now - age);
    }
  }
}

bool UnfencingCalls::take_changed(Instant now) {
  const auto has_timed_out = [now](const Entry& entry) {
    return entry.interrupted_at && now >= *entry.interrupted_at + entry.call.timeout;
  };
  const bool has_expired = std::erase_if(calls_, has_timed_out) > 0;
  return std::exchange(has_changed_, false) || has_expired;
}

std::vector<AgedUnfencingCall> UnfencingCalls::list(Instant now) const {
  std::vector<AgedUnfencingCall> calls;
  calls.reserve(calls_.size());
  for (const auto& [call, interrupted_at] : calls_)
    calls.push_back({call, std::chrono::floor<std::chrono::milliseconds>(now - interrupted_at.value_or(now))});
  return calls;
}

std::optional<fencer::FailedUnfencing> UnfencingCalls::interrupted(const std::string& target, Instant now) const {
  std::optional<fencer::FailedUnfencing> last;
  auto latest_end = now;
  for (const auto& [call, interrupted_at] : calls_) {
    if (call.target != target || !interrupted_at) continue;
    const auto end = *interrupted_at + call.timeout;
    if (end <= latest_end) continue;
    latest_end = end;
    last = {std::chrono::floor<std::chrono::seconds>(now - *interrupted_at), call.timeout};
  }
  return last;
}

}  // namespace relevo::controller

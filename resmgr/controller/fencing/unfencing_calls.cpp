// Keeps each unfencing call until its result arrives, or until it has timed out after an interruption.
#include "resmgr/controller/fencing/unfencing_calls.hpp"

#include <algorithm>
#include <utility>

#include "resmgr/controller/fencing/local_fence_calls.hpp"

namespace relevo::controller {

namespace {

UnfencingCall call_of(const std::string& runner, const executor::Operation& operation) {
  const auto target = operation.meta.find("target");
  return {runner, target != operation.meta.end() ? target->second : std::string(), operation.resource,
          operation.transition_key, operation.timeout};
}

/// A repeated call can have another timeout.
bool is_same(const UnfencingCall& a, const UnfencingCall& b) {
  return a.runner == b.runner && a.key == b.key && a.device == b.device;
}

}  // namespace

void UnfencingCalls::on_request(const OpRequest& request, const Replica& replica) {
  if (!is_unfencing(request.operation, replica)) return;
  auto call = call_of(request.node, request.operation);
  // If the target departs during its own call, the unfencing fails, and the fence history shows that.
  if (call.target.empty() || call.target == call.runner) return;
  std::erase_if(answered_, [&](const Entry& entry) { return is_same(entry.call, call); });
  calls_.push_back({std::move(call)});
  has_changed_ = true;
}

void UnfencingCalls::on_result(const OpResult& message, Instant now) {
  if (message.result.operation.task != "on") return;
  auto call = call_of(message.node, message.result.operation);
  if (std::erase_if(calls_, [&](const Entry& entry) { return is_same(entry.call, call); }) > 0) has_changed_ = true;
  answered_.push_back({std::move(call), now});
}

void UnfencingCalls::on_departure(const std::string& node, Instant now) {
  // The call may have waited in a queue until now, so its whole timeout counts from here.
  for (auto& entry : calls_)
    if (entry.call.runner == node) entry.since = now;
}

void UnfencingCalls::on_cluster_lost(Instant now) {
  for (auto& entry : calls_)
    if (!entry.since) entry.since = now;
}

void UnfencingCalls::learn(const std::vector<AgedUnfencingCall>& calls, const std::set<std::string>& members,
                           Instant now) {
  for (const auto& reported : calls) {
    const auto is_reported = [&](const Entry& entry) { return is_same(entry.call, reported.call); };
    // The result may have been delivered after the sender had made its list. So may the departure of the runner.
    if (std::ranges::any_of(answered_, is_reported)) continue;
    Entry learned{reported.call};
    if (reported.age || !members.contains(reported.call.runner))
      learned.since = now - reported.age.value_or(std::chrono::milliseconds::zero());
    const auto known = std::ranges::find_if(calls_, is_reported);
    if (known == calls_.end()) {
      calls_.push_back(std::move(learned));
      has_changed_ = true;
    } else if (known->since && (!learned.since || *learned.since > *known->since)) {
      known->since = learned.since;
    }
  }
}

bool UnfencingCalls::take_changed(Instant now) {
  const auto has_timed_out = [now](const Entry& entry) {
    return entry.since && now >= *entry.since + entry.call.timeout;
  };
  std::erase_if(answered_, has_timed_out);
  const bool has_expired = std::erase_if(calls_, has_timed_out) > 0;
  return std::exchange(has_changed_, false) || has_expired;
}

std::vector<AgedUnfencingCall> UnfencingCalls::list(Instant now) const {
  std::vector<AgedUnfencingCall> calls;
  calls.reserve(calls_.size());
  for (const auto& [call, since] : calls_) {
    calls.push_back({call});
    if (since) calls.back().age = std::chrono::floor<std::chrono::milliseconds>(now - *since);
  }
  return calls;
}

std::optional<fencer::FailedUnfencing> UnfencingCalls::interrupted(const std::string& target, Instant now) const {
  std::optional<fencer::FailedUnfencing> last;
  auto latest_end = now;
  for (const auto& [call, since] : calls_) {
    if (call.target != target || !since) continue;
    const auto end = *since + call.timeout;
    if (end <= latest_end) continue;
    latest_end = end;
    last = {std::chrono::floor<std::chrono::seconds>(now - *since), call.timeout};
  }
  return last;
}

}  // namespace relevo::controller

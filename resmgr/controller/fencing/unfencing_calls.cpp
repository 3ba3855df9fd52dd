// Keeps each unfencing call until its result arrives, or until it has timed out after its node has departed.
#include "resmgr/controller/fencing/unfencing_calls.hpp"

#include "resmgr/controller/fencing/local_fence_calls.hpp"

namespace relevo::controller {

void UnfencingCalls::on_request(const OpRequest& request, const Replica& replica) {
  const auto target = request.operation.meta.find("target");
  // If the target departs during its own call, the unfencing fails, and the fence history shows that.
  if (is_unfencing(request.operation, replica) && target != request.operation.meta.end() &&
      target->second != request.node)
    calls_.push_back({request.node, target->second, request.operation});
}

void UnfencingCalls::on_result(const OpResult& message) {
  const auto& operation = message.result.operation;
  std::erase_if(calls_, [&](const Call& call) {
    return call.runner == message.node && call.operation.transition_key == operation.transition_key &&
           call.operation.resource == operation.resource && operation.task == "on";
  });
}

void UnfencingCalls::on_departure(const std::string& node, Instant now) {
  std::erase_if(calls_, [now](const Call& call) {
    return call.interrupted_at && now >= *call.interrupted_at + call.operation.timeout;
  });
  // The call may have waited in a queue until now, so its whole timeout counts from here.
  for (auto& call : calls_)
    if (call.runner == node && !call.interrupted_at) call.interrupted_at = now;
}

std::optional<fencer::FailedUnfencing> UnfencingCalls::interrupted(const std::string& target, Instant now) const {
  std::optional<fencer::FailedUnfencing> last;
  auto latest_end = now;
  for (const auto& call : calls_) {
    if (call.target != target || !call.interrupted_at) continue;
    const auto end = *call.interrupted_at + call.operation.timeout;
    if (end <= latest_end) continue;
    latest_end = end;
    last = {std::chrono::floor<std::chrono::seconds>(now - *call.interrupted_at), call.operation.timeout};
  }
  return last;
}

}  // namespace relevo::controller

// The rules for DLM's fence requests and for its question about the last fence.
#include "resmgr/dlm_fencing/fence_wait.hpp"

#include <algorithm>
#include <chrono>

namespace relevo::dlm_fencing {
namespace {

/// The DC retries by itself, and an administrator may confirm the fence meanwhile. Each attempt fills the history.
constexpr Duration retry_interval = 60s;
/// The DC requests its fence after the grace period and the guard time.
constexpr Duration longest_wait_for_plan = 15s;

std::uint64_t ring_of(const model::Fence& fence) { return fence.number / model::fence_numbers_per_ring; }

const model::Fence* newest(const Facts& facts, model::FenceState state) {
  const auto found = std::ranges::find_if(facts.fences, [&](const model::Fence& fence) {
    return fence.target == facts.name && fence.action != "on" && fence.state == state;
  });
  return found == facts.fences.end() ? nullptr : &*found;
}

}  // namespace

std::optional<WallTime> last_fence_time(const Facts& facts, WallTime now) {
  const auto* fence = newest(facts, model::FenceState::success);
  if (fence == nullptr) return std::nullopt;
  const auto next =
      std::ranges::find_if(facts.arrivals, [&](const auto& arrival) { return arrival.ring > ring_of(*fence); });
  if (next == facts.arrivals.end()) return WallTime{std::min(fence->at.seconds, now.seconds)};
  // DLM counts a fence in the second of the failure, so the result must be an earlier second than that of the join.
  const auto before_join = now.seconds - std::chrono::ceil<std::chrono::seconds>(next->age).count() - 1;
  return WallTime{std::min(fence->at.seconds, before_join)};
}

bool is_being_fenced(const Facts& facts) { return newest(facts, model::FenceState::pending) != nullptr; }

// The join of any node counts, because the target may have been running in that node's partition.
FenceWait::FenceWait(const Facts& facts, Duration timeout, Instant now)
    : since_ring_(facts.arrivals.empty() ? 1 : facts.arrivals.back().ring),
      timeout_(timeout),
      plan_expected_until_(facts.has_priority_delay ? now + longest_wait_for_plan : now),
      next_attempt_(now) {
  // Only the resource manager can tell whether such a fence still holds. It does so when it answers the request.
  if (const auto* old = newest(facts, model::FenceState::success)) last_old_success_ = old->number;
}

FenceWait::Step FenceWait::next(const Facts& facts, Instant now) const {
  const auto* fence = newest(facts, model::FenceState::success);
  const bool is_late_enough = fence != nullptr && ring_of(*fence) >= since_ring_;
  if (is_late_enough && fence->number > last_old_success_) return Step::done;
  // Only the DC's request has the priority delay, which decides the fence race of two nodes.
  if (now < plan_expected_until_ && !is_late_enough && !is_being_fenced(facts)) return Step::wait;
  // A node that is back has probably been rebooted by hand. DLM cancels this request as soon as it sees that.
  const bool has_just_returned = std::ranges::any_of(facts.arrivals, [&](const ipc::Arrival& arrival) {
    return arrival.ring > since_ring_ && arrival.age < timeout_ && std::ranges::count(arrival.nodes, facts.node) != 0;
  });
  return has_just_returned || now < next_attempt_ ? Step::wait : Step::request;
}

void FenceWait::on_failure(Instant now) { next_attempt_ = now + retry_interval; }

}  // namespace relevo::dlm_fencing

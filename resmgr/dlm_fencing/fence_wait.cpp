// The rules for DLM's fence requests and for its question about the last fence.
#include "resmgr/dlm_fencing/fence_wait.hpp"

#include <algorithm>
#include <chrono>
#include <limits>

namespace relevo::dlm_fencing {
namespace {

/// The DC retries by itself, and an administrator may confirm the fence meanwhile. Each attempt adds a history entry.
constexpr Duration retry_interval = 60s;
/// The DC requests its fence after the grace period, and needs this long at most to plan it.
constexpr Duration longest_plan = 12s;
/// DLM's request follows the membership change that has caused it within this time.
constexpr Duration longest_reaction = 5s;

std::uint64_t ring_of(const model::Fence& fence) { return fence.number / model::fence_numbers_per_ring; }

const model::Fence* newest(const Facts& facts, model::FenceState state) {
  const auto found = std::ranges::find_if(facts.fences, [&](const model::Fence& fence) {
    return fence.target == facts.name && fence.action != "on" && fence.state == state;
  });
  return found == facts.fences.end() ? nullptr : &*found;
}

/// Returns the last time that the node has joined before the Totem ring `before`, or null.
const ipc::Arrival* last_arrival(const Facts& facts, std::uint64_t before = std::numeric_limits<std::uint64_t>::max()) {
  const ipc::Arrival* last = nullptr;
  for (const auto& arrival : facts.membership.arrivals)
    if (arrival.ring < before && std::ranges::count(arrival.nodes, facts.node) != 0) last = &arrival;
  return last;
}

/// If the local node has never seen the target, the target may have been in the partition of any node that has joined.
std::uint64_t ring_of_last_join(const Facts& facts) {
  if (const auto* arrival = last_arrival(facts)) return arrival->ring;
  return facts.membership.arrivals.empty() ? 1 : facts.membership.arrivals.back().ring;
}

std::uint64_t incarnation_of(const Facts& facts) {
  const auto found = facts.membership.incarnations.find(facts.node);
  return found == facts.membership.incarnations.end() ? 0 : found->second;
}

/// With a long `token`, a fenced node can be back before the membership has noticed its loss.
bool has_just_returned_from_fence(const Facts& facts) {
  const auto* fence = newest(facts, model::FenceState::success);
  const auto* arrival = last_arrival(facts);
  if (fence == nullptr || arrival == nullptr || ring_of(*fence) >= arrival->ring) return false;
  if (!arrival->follows_departure || arrival->age > longest_reaction) return false;
  const auto* previous = last_arrival(facts, arrival->ring);
  return previous != nullptr && ring_of(*fence) >= previous->ring;
}

/// Returns the last fence or unfencing of the node in any state, or null.
const model::Fence* last_entry(const Facts& facts) {
  const auto found = std::ranges::find(facts.fences, facts.name, &model::Fence::target);
  return found == facts.fences.end() ? nullptr : &*found;
}

}  // namespace

std::optional<WallTime> last_fence_time(const Facts& facts, WallTime now) {
  const auto* fence = newest(facts, model::FenceState::success);
  if (fence == nullptr) return std::nullopt;
  const auto next = std::ranges::find_if(facts.membership.arrivals,
                                         [&](const auto& arrival) { return arrival.ring > ring_of(*fence); });
  if (next == facts.membership.arrivals.end()) {
    // After storage fencing, the node can be readmitted without a join. No local time limits the fence then.
    const auto is_unfencing = [&](const model::Fence& other) {
      return other.target == facts.name && other.action == "on" && other.number > fence->number;
    };
    if (std::ranges::any_of(facts.fences, is_unfencing)) return std::nullopt;
    return WallTime{std::min(fence->at.seconds, now.seconds)};
  }
  // DLM counts a fence in the second of the failure, so the result must be an earlier second than that of the join.
  const auto before_join = now.seconds - std::chrono::ceil<std::chrono::seconds>(next->age).count() - 1;
  return WallTime{std::min(fence->at.seconds, before_join)};
}

bool is_being_fenced(const Facts& facts) { return newest(facts, model::FenceState::pending) != nullptr; }

FenceWait::FenceWait(const Facts& facts, Duration timeout, Instant now)
    : since_ring_(ring_of_last_join(facts)),
      timeout_(timeout),
      plan_expected_until_(facts.has_priority_delay ? now + facts.membership.grace + longest_plan : now),
      next_attempt_(now) {
  if (!has_just_returned_from_fence(facts)) failed_incarnation_ = incarnation_of(facts);
  // Only the resource manager can tell whether such a fence still holds. It does so when it answers the request.
  if (const auto* old = newest(facts, model::FenceState::success)) last_old_success_ = old->number;
}

FenceWait::Step FenceWait::next(const Facts& facts, Instant now) const {
  const auto* fence = newest(facts, model::FenceState::success);
  const bool is_late_enough = fence != nullptr && ring_of(*fence) >= since_ring_;
  if (is_late_enough && fence->number > last_old_success_) return Step::done;
  // Only the DC's request has the priority delay, which decides the fence race of two nodes.
  if (now < plan_expected_until_ && !is_late_enough && !is_being_fenced(facts)) return Step::wait;
  // A node that is back with a new daemon has probably rebooted. DLM cancels this request as soon as it sees that.
  const auto* arrival = last_arrival(facts);
  const bool is_back = arrival != nullptr && std::ranges::count(facts.membership.members, facts.node) != 0;
  if (is_back && failed_incarnation_ != incarnation_of(facts) && arrival->age < timeout_) return Step::wait;
  // A canceled fence leaves no entry, and is requested again at once.
  const auto* last = last_entry(facts);
  const bool has_failed = last != nullptr && last->state == model::FenceState::failed;
  return has_failed && now < next_attempt_ ? Step::wait : Step::request;
}

void FenceWait::on_failure(Instant now) { next_attempt_ = now + retry_interval; }

}  // namespace relevo::dlm_fencing

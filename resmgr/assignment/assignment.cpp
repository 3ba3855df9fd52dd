// The schedule of the calls. An idle address costs one request a minute.
#include "resmgr/assignment/assignment.hpp"

#include <algorithm>
#include <utility>

namespace relevo::assignment {
namespace {

constexpr Duration idle_interval = 60s, alert_delay = 60s, longest_retry_delay = 30s;
constexpr Duration poll_interval = 2s, slow_poll_interval = 10s;
/// Each request moves the traffic, so two partitions must not compete at full speed.
constexpr Duration rival_interval = 60s;

/// Returns `first` for the first attempt, and doubles it for each later one.
Duration doubled(Duration first, unsigned attempt, Duration limit) {
  return std::min<Duration>(first * (1U << std::min(attempt - 1, 8U)), limit);
}

}  // namespace

Assignment::Assignment(Instant now, bool is_started) : due_(now), unconfirmed_since_(now) {
  // The cluster may be about to stop a copy that it has only found.
  if (!is_started) plan(Call::owner, now + 3s);
}

void Assignment::plan(Call call, Instant time) {
  call_ = call;
  due_ = time;
}

Instant Assignment::next_call_time() const {
  if (call_began_) return Instant::max();
  return rechecks_.empty() || errors_ > 0 ? due_ : std::min(due_, *rechecks_.begin());
}

Instant Assignment::next_deadline() const {
  if (!unconfirmed_since_ || has_alerted_) return next_call_time();
  return std::min(next_call_time(), *unconfirmed_since_ + alert_delay);
}

std::optional<Call> Assignment::begin_call(Instant now, const Conditions& conditions) {
  if (now < next_call_time()) return std::nullopt;
  rechecks_.erase(rechecks_.begin(), rechecks_.upper_bound(now));
  const bool is_too_soon =
      conditions.may_have_rival && has_repeated_request_ && last_request_ && now < *last_request_ + rival_interval;
  if (call_ == Call::assign && (!conditions.is_managed || is_too_soon)) {
    plan(Call::owner, now + slow_poll_interval);
    return std::nullopt;
  }
  call_began_ = now;
  return call_;
}

std::optional<UserMessage> Assignment::on_result(const HookResult& result, Instant now, std::uint32_t random,
                                                 bool is_routed) {
  const auto began = std::exchange(call_began_, std::nullopt).value_or(now);
  const bool is_done = result.kind == HookResult::Kind::done;
  const bool is_self = is_done && call_ == Call::owner && result.answer == "self";
  if (!is_self && !unconfirmed_since_) unconfirmed_since_ = now;
  // After a refusal, a few more attempts may still show that this node is the owner.
  constexpr unsigned max_attempts = 3;
  const bool is_decided = result.kind != HookResult::Kind::temporary || errors_ >= max_attempts;
  // An expired token refuses every call, but the traffic continues to arrive.
  const bool is_served = is_self || (is_routed && !is_done);
  if (auto refusal = is_decided ? std::exchange(refusal_, std::nullopt) : std::nullopt; refusal && !is_served) {
    // The retry happens only if the cluster ignores the failure.
    plan(Call::assign, now + longest_retry_delay);
    return refusal;
  }
  error_ = result.reason;
  errors_ = is_done ? 0 : errors_ + 1;
  if (call_ == Call::assign && result.kind == HookResult::Kind::permanent) {
    // The refusal does not matter if the traffic already arrives here.
    refusal_ = result.reason;
    errors_ = 1;
    plan(Call::owner, now + 1s);
  } else if (!is_done) {
    // The delay includes the call, so that an API that does not answer is retried as often as one that fails at once.
    const auto delay = doubled(1s, errors_, longest_retry_delay);
    due_ = began + delay - delay * (random % 250) / 1000;
  } else if (call_ == Call::assign) {
    has_repeated_request_ = std::exchange(last_request_, now).has_value();
    ++requests_;
    // A request of the previous holder can take effect after this one.
    rechecks_.insert({now + 5s, now + 30s});
    plan(Call::owner, now + poll_interval / 2);
  } else {
    on_owner(is_self, now);
  }
  return std::nullopt;
}

void Assignment::on_owner(bool is_self, Instant now) {
  if (is_self) {
    unconfirmed_since_.reset();
    has_alerted_ = false;
    requests_ = 0;
    return plan(Call::owner, now + idle_interval);
  }
  // A provider can need a minute, but it can also lose a request, or apply an older one after it.
  const bool is_pending =
      requests_ > 0 && last_request_ && now < *last_request_ + doubled(8s, requests_, idle_interval);
  if (is_pending)
    plan(Call::owner, now + (has_alerted_ ? slow_poll_interval : poll_interval));
  else
    plan(Call::assign, now);
}

void Assignment::recheck(Instant now) {
  rechecks_.insert({now, now + 5s, now + 30s});
  due_ = std::min(due_, now);
}

bool Assignment::take_alert(Instant now) {
  return unconfirmed_since_ && now >= *unconfirmed_since_ + alert_delay && !std::exchange(has_alerted_, true);
}

}  // namespace relevo::assignment

// A node that does not hold the address calls the provider only on request, or while some node has failed.
#include "resmgr/assignment/route.hpp"

#include <algorithm>
#include <utility>

namespace relevo::assignment {
namespace {

/// A shorter outage of the API moves nothing.
constexpr Duration error_period = 10s;
/// A provider can need a minute for a request that it has accepted.
constexpr Duration request_period = 90s;
constexpr Duration probe_interval = 30s, slow_probe = 5s, answer_period = 10s;
/// A probe cannot show that `assign` works. Each new attempt interrupts the service, so the attempts become rarer.
constexpr Duration first_retry_delay = 5min;
constexpr unsigned max_doublings = 8;

}  // namespace

void Route::on_start(Instant now) {
  if (std::exchange(is_holder_, true)) return;
  unconfirmed_since_ = now;
  is_request_accepted_ = is_probe_requested_ = false;
  probe_began_.reset();
}

void Route::on_stop(Instant now) {
  if (!std::exchange(is_holder_, false)) return;
  probe_due_ = now;
  probe_errors_ = 0;
}

void Route::observe(const Peers& peers) {
  newest_seen_ = std::max(newest_seen_, peers.newest_route);
  // A node of release 0.4 publishes no number. The confirmation of the previous holder can outlast its stop briefly.
  if (peers.newest_route > number_ || (peers.is_confirmed && !is_holder_)) number_ = 0;
  // An answer from before the failure of the other node says nothing about the provider now.
  if (peers.has_failure && !has_peer_failure_ && !is_holder_) {
    has_answer_ = false;
    probe_due_ = {};
  }
  has_peer_failure_ = peers.has_failure;
}

void Route::request_probe(Instant now) {
  if (is_holder_) return;
  is_probe_requested_ = true;
  probe_due_ = now;
}

Instant Route::next_probe() const {
  const bool is_wanted = has_failed_ || has_peer_failure_ || is_probe_requested_;
  return is_wanted && !is_holder_ && !probe_began_ ? probe_due_ : Instant::max();
}

bool Route::begin_probe(Instant now) {
  if (now < next_probe()) return false;
  probe_began_ = now;
  return true;
}

Instant Route::next_deadline(Instant now) const {
  return answer_shown_until_ > now ? std::min(answer_shown_until_, next_probe()) : next_probe();
}

Access Route::access(Instant now) const {
  if (has_failed_) return Access::failed;
  return has_answer_ && (has_peer_failure_ || now < answer_shown_until_) ? Access::ok : Access::unknown;
}

/// The clock orders the numbers of nodes that have not seen each other.
void Route::claim(WallTime wall) {
  if (number_ > newest_seen_) return;
  number_ = std::max(newest_seen_ + 1, static_cast<std::uint64_t>(std::max<std::int64_t>(wall.seconds, 0)));
}

void Route::on_result(Call call, const HookResult& result, Instant now, WallTime wall) {
  has_answer_ = result.kind == HookResult::Kind::done;
  if (is_holder_)
    on_holder_result(call, result, now, wall);
  else
    on_probe_result(result, now, wall);
}

void Route::on_holder_result(Call call, const HookResult& result, Instant now, WallTime wall) {
  if (has_answer_ && call == Call::owner && result.answer == "self") {
    claim(wall);
    unconfirmed_since_.reset();
    is_request_accepted_ = has_failed_ = false;
    failed_starts_ = 0;
    retry_at_ = {};
    return;
  }
  if (!unconfirmed_since_) unconfirmed_since_ = now;
  if (has_answer_ && call == Call::assign && !std::exchange(is_request_accepted_, true)) {
    // The traffic is about to arrive here, even if the API does not answer again.
    claim(wall);
    unconfirmed_since_ = now;
    has_failed_ = false;
  }
  const auto waited = now - *unconfirmed_since_;
  const bool is_overdue = waited >= request_period;
  if (has_answer_ && call == Call::owner && (!is_request_accepted_ || is_overdue)) number_ = 0;
  const bool is_refused = call == Call::owner && result.kind == HookResult::Kind::permanent;
  const bool keeps_failing = !has_answer_ && !is_request_accepted_ && waited >= error_period;
  if (has_failed_ || !(is_overdue || is_refused || keeps_failing)) return;
  has_failed_ = true;
  retry_at_ = now + first_retry_delay * (1U << std::min(failed_starts_++, max_doublings));
  if (is_refused && failed_starts_ == 1) retry_at_ = now;
}

void Route::on_probe_result(const HookResult& result, Instant now, WallTime wall) {
  const auto began = std::exchange(probe_began_, std::nullopt).value_or(now);
  if (std::exchange(is_probe_requested_, false)) answer_shown_until_ = now + answer_period;
  // The probes see this fault, so they also show its end. After repeated failures, the fault is an intermittent one.
  if ((!has_answer_ || now - began >= slow_probe) && failed_starts_ <= 1) retry_at_ = now;
  if (!has_answer_) {
    has_failed_ = true;
    probe_due_ = now + std::min<Duration>(2s * (1U << std::min(probe_errors_++, max_doublings)), probe_interval);
    return;
  }
  probe_errors_ = 0;
  probe_due_ = now + probe_interval;
  if (now >= retry_at_) has_failed_ = false;
  if (result.answer == "self")
    claim(wall);
  else
    number_ = 0;
}

}  // namespace relevo::assignment

// Implements the rate limit of triggered monitors as a token bucket, which is stored as the time when it is full.
#include "resmgr/executor/monitor_trigger.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace relevo::executor {

void MonitorTrigger::on_event(UserMessage event, Instant now) {
  // The first event is kept, because later ones are often its consequences.
  if (std::exchange(is_pending_, true)) return;
  event_ = std::move(event);
  rechecks_done_ = 0;
  due_ = std::max(now, refilled_at_ - (burst - 1) * period);
}

UserMessage MonitorTrigger::on_monitor_begin(Instant now) {
  if (!is_due(now)) return {};
  if (std::exchange(is_pending_, false)) refilled_at_ = std::max(refilled_at_, now) + period;
  due_.reset();
  return event_;
}

void MonitorTrigger::on_monitor_passed(Instant now) {
  // The agent may have seen a zombie, or a worker that was still exiting.
  using namespace std::chrono_literals;
  constexpr std::array<Duration, rechecks> delays{250ms, 1s, 4s};
  if (!is_pending_ && rechecks_done_ < rechecks) due_ = now + delays[rechecks_done_++];
}

void MonitorTrigger::clear() {
  is_pending_ = false;
  due_.reset();
}

std::optional<Instant> MonitorTrigger::due() const {
  if (!due_) return std::nullopt;
  return std::max(*due_, postponed_until_);
}

}  // namespace relevo::executor

// A stored time can be in the future if the clock was set back. It then counts as long ago.
#include "cli/diagnosis/trial/plan/schedule.hpp"

#include <algorithm>

#include "resmgr/model/trial_start.hpp"
#include "resmgr/takeover/start_rules.hpp"

namespace relevo::cli::trial {

DueTimes due_times(const std::vector<PartHistory>& parts, std::chrono::seconds interval, std::int64_t now) {
  constexpr std::int64_t first_retry = 120;
  constexpr std::uint32_t max_doublings = 20;
  const auto past = [&](std::int64_t time) { return time > now ? 0 : time; };
  DueTimes due{INT64_MAX};
  std::int64_t quiet_until = 0;
  for (const auto& part : parts) {
    const bool is_proven = takeover::is_proven(part.evidence);
    const auto tried_at = past(part.tried_at);
    if (part.changed_at != 0) quiet_until = std::max(quiet_until, past(part.changed_at) + quiet_period.count());
    // A real start is as good as a trial.
    due.periodic =
        std::min(due.periodic, std::max(tried_at, is_proven ? past(part.evidence.at) : 0) + interval.count());
    // A scheduled trial does not clear a failed real start.
    if (part.evidence.state == takeover::StartState::start_failed || (is_proven && part.attempts == 0)) continue;
    const auto delay = std::min<std::int64_t>(first_retry << std::min(part.attempts - 1, max_doublings),
                                              std::max<std::int64_t>(interval.count(), first_retry));
    due.renewal = std::min(due.renewal.value_or(INT64_MAX), part.attempts == 0 ? 0 : tried_at + delay);
  }
  due.periodic = std::max(due.periodic, quiet_until);
  if (due.renewal) due.renewal = std::max(*due.renewal, quiet_until);
  return due;
}

std::size_t overlap_of(std::size_t count, std::uint64_t memory) {
  // Half of it is for the files that a trial writes. With less, most databases would have to be tried again alone.
  constexpr std::uint64_t min_share = std::uint64_t{256} << 20U;
  return std::clamp<std::size_t>(std::min<std::uint64_t>(count, memory / min_share), 1, model::max_overlapping_trials);
}

}  // namespace relevo::cli::trial

// A check without options has the timing and the operation timeouts that every release has stored.
#include "common/health/timing.hpp"

#include <algorithm>

#include "common/base/time.hpp"

namespace relevo::health {
namespace {

Timing with_options(Timing timing, const Options& options) {
  if (options.interval != 0ms) timing.interval = options.interval;
  if (options.timeout != 0ms) timing.timeout = options.timeout;
  if (options.fall != 0) timing.fall = options.fall;
  if (options.rise != 0) timing.rise = options.rise;
  return timing;
}

}  // namespace

Timing tracker_timing(const Check& check) {
  return with_options({1s, 5s, type_of(check).tracker_failures, 1}, check.options);
}

Timing service_timing(const Check& check) {
  return with_options({5s, check.kind == Check::Kind::command ? 5s : 3s, 3, 1}, check.options);
}

bool counts_monitors(const Check& check) { return check.options.interval != 0ms || check.options.fall != 0; }

std::chrono::milliseconds monitor_timeout(const Check& check) {
  const auto timing = service_timing(check);
  const auto attempts = counts_monitors(check) ? 1 : timing.fall;
  const std::chrono::milliseconds reserve = check.options.timeout == 0ms ? 0s : 10s;
  return std::max<std::chrono::milliseconds>(20s, attempts * (timing.timeout + 1s) + reserve);
}

std::chrono::milliseconds extra_start_time(const Check& check) {
  const auto timing = service_timing(check);
  return check.options.timeout + (timing.rise - 1) * (timing.interval + timing.timeout);
}

}  // namespace relevo::health

// The rule for safe mode: three crashes on one configuration, each within five minutes of the one before.
#include "resmgr/daemon/crash_count.hpp"

#include <algorithm>

#include "common/message/codes/resmgrd.hpp"

namespace relevo::resmgr {
namespace {

constexpr std::int32_t crash_limit = 3;
/// Crashes that are further apart are unrelated: the restart has helped.
constexpr std::int64_t longest_gap_seconds = 300;

}  // namespace

bool CrashCount::is_loop() const { return crashes >= crash_limit; }

CrashCount CrashCount::after_crash(const cib::Version& version, std::int32_t cause, std::int64_t now) const {
  // A crash on an older version continues the series. A process that crashes while it receives a change starts again
  // with the older version from its disk, and might crash on the two versions in turn forever.
  const bool continues =
      crashes > 0 && version <= configuration && (is_loop() || now - last_time <= longest_gap_seconds);
  if (!continues) return {version, now, cause, 1};
  return {configuration, now, cause, std::min(crashes, 1'000'000) + 1};
}

std::optional<controller::CrashLoop> CrashCount::crash_loop() const {
  if (!is_loop()) return std::nullopt;
  const auto how = last_cause == hang        ? msg::resmgrd::crash_hang()
                   : last_cause == exception ? msg::resmgrd::crash_exception()
                                             : msg::resmgrd::crash_signal(last_cause);
  return controller::CrashLoop{configuration,
                               msg::resmgrd::crash_loop(crashes, configuration.admin_epoch, configuration.epoch, how)};
}

}  // namespace relevo::resmgr

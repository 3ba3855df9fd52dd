// Formats durations and timestamps as Pacemaker's tools do.
#include "resmgr/status/time_format.hpp"

#include <fmt/chrono.h>
#include <fmt/format.h>

#include <cstdlib>
#include <utility>

#include "common/io/local_time.hpp"

namespace relevo::status {

std::string readable_ms(std::int64_t ms) {
  std::string text;
  for (const auto& [unit, letter] : {std::pair<std::int64_t, char>{86'400'000, 'd'}, {3'600'000, 'h'}, {60'000, 'm'}}) {
    if (ms <= unit) continue;
    text += fmt::format("{}{}", ms / unit, letter);
    ms %= unit;
  }
  if (ms > 1000)
    return text + (ms % 1000 == 0 ? fmt::format("{}s", ms / 1000) : fmt::format("{}.{:03}s", ms / 1000, ms % 1000));
  return ms > 0 || text.empty() ? text + fmt::format("{}ms", ms) : text;
}

std::string format_timestamp(std::int64_t seconds) {
  const auto local = io::local_calendar(WallTime{seconds});
  if (local.tm_gmtoff == 0) return fmt::format("{:%F %T}Z", local);
  const auto minutes = std::abs(local.tm_gmtoff) / 60;
  return fmt::format("{:%F %T} {}{:02}:{:02}", local, local.tm_gmtoff < 0 ? '-' : '+', minutes / 60, minutes % 60);
}

}  // namespace relevo::status

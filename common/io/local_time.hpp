// Where on earth this machine says it is, as far as clocks go.
#pragma once

#include <chrono>
#include <ctime>

#include "common/base/local_time.hpp"

namespace relevo::io {

/// How far local time is ahead of UTC at that time, as the system's time zone has it.
[[nodiscard]] std::chrono::seconds utc_offset(WallTime at);
/// Returns the date and the time of day in the system's time zone.
[[nodiscard]] std::tm local_calendar(WallTime at);
/// That time with its offset: what plans are made for.
[[nodiscard]] LocalTime local_time(WallTime at);
/// The same for now.
[[nodiscard]] LocalTime local_now();

}  // namespace relevo::io

// Converts timestamps from the CIB, which may contain any number, into valid times.
#pragma once

#include <algorithm>
#include <cstdint>

#include "common/base/time.hpp"

namespace relevo::model {

/// Clamps seconds since 1970 to the years 1970 to 9998, so that adding a duration cannot overflow.
[[nodiscard]] constexpr WallTime clamp_timestamp(std::int64_t seconds) {
  constexpr std::int64_t latest = 253370764799;  // the end of the year 9998, as in rules
  return WallTime{std::clamp<std::int64_t>(seconds, 0, latest)};
}

}  // namespace relevo::model

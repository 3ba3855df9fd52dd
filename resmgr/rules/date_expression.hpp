// `date_expression`, `date_spec` and `duration` against an instant: whether it holds, and when that may change.
#pragma once

#include <array>
#include <chrono>
#include <cstdint>
#include <optional>
#include <utility>

#include <pugixml.hpp>

#include "common/base/local_time.hpp"
#include "common/base/result.hpp"
#include "common/base/time.hpp"

namespace relevo::rules {

/// The attributes of a `date_spec`, each with its value at one time.
using DateSpecFields = std::array<std::pair<const char*, std::int64_t>, 11>;
/// Returns the fields for a time. The calendar date comes first, starting with the year.
[[nodiscard]] DateSpecFields date_spec_fields(LocalTime now);

struct Answer {
  bool holds = false;
  /// The next second at which the answer may be another one.
  std::optional<WallTime> changes_at{};
};

/// `utc_offset`: how far the local time, in which people write hours, is ahead of UTC. Errors: invalid (a date or number that cannot
/// be read, a bound that is missing); the message names the element's path.
/// Source: Pacemaker Explained, "Date/Time Expressions": gt and lt exclude their bound, in_range includes both.
Result<Answer> evaluate_date(const pugi::xml_node& expression, std::chrono::seconds utc_offset, WallTime now);

}  // namespace relevo::rules

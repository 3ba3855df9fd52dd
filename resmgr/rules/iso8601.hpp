// Parses, adds and formats ISO 8601 times, durations and periods, as the iso8601 tool does.
#pragma once

#include <string>
#include <string_view>

#include "resmgr/rules/date.hpp"

namespace relevo::rules {

/// Parses a date as parse_date() does, or a time of the current day, such as `T10:00` or `10:00:00`.
/// A time without a zone has the offset of `now`. A date without a time is midnight UTC. Errors: invalid.
Result<LocalTime> parse_date_or_time(std::string_view text, LocalTime now);

/// Parses a duration such as `P1Y2M3DT4H`. Each number may be negative and must fit in 32 bits. Errors: invalid.
Result<Span> parse_span(std::string_view text);

/// Adds a duration. Errors: invalid, if the result is outside the years 1 to 9999.
Result<LocalTime> add_span(LocalTime start, const Span& span);

/// A time interval.
struct Period {
  LocalTime start, end;
};
/// Parses `START/END`, `START/DURATION`, `DURATION/END`, or a duration that starts now. Errors: invalid.
Result<Period> parse_period(std::string_view text, LocalTime now);

/// The notation of a time.
enum class DateForm { calendar, ordinal, week, seconds_since_year_1, seconds_since_1970 };
/// Formats a time in its own UTC offset, as in `2026-11-21 12:30:15 +01:00`.
[[nodiscard]] std::string format_time(LocalTime time, DateForm form);
/// Formats a duration with the wording and padding of Pacemaker, as in ` 2 days 90 seconds (1 minute 30 seconds)`.
[[nodiscard]] std::string format_span(const Span& span);

}  // namespace relevo::rules

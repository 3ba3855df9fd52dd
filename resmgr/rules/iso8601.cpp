// Implements durations and periods on top of the calendar in date.cpp.
#include "resmgr/rules/iso8601.hpp"

#include <cstdlib>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/message/codes/rules.hpp"

namespace relevo::rules {
namespace {

/// Returns the field for a unit letter, or null. `M` means minutes after the `T`, and months before it.
std::int64_t* field_for_unit(Span& span, char unit, bool in_time_part) {
  const std::pair<char, std::int64_t*> fields[] = {
      {'Y', &span.years}, {'M', in_time_part ? &span.minutes : &span.months},
      {'W', &span.weeks}, {'D', &span.days},
      {'H', &span.hours}, {'S', &span.seconds}};
  for (const auto& [letter, field] : fields)
    if (letter == unit) return field;
  return nullptr;
}

Span negated(const Span& span) {
  return {-span.years, -span.months, -span.weeks, -span.days, -span.hours, -span.minutes, -span.seconds};
}

std::string with_unit(std::int64_t count, std::string_view unit, int width = 1) {
  return fmt::format("{:{}} {}{}", count, width, unit, count == 1 ? "" : "s");
}

std::string offset_text(std::chrono::seconds offset) {
  const auto minutes = std::abs(offset.count()) / 60;
  return minutes == 0 ? "Z" : fmt::format(" {}{:02}:{:02}", offset.count() < 0 ? '-' : '+', minutes / 60, minutes % 60);
}

/// Returns the period that a duration covers before or after `anchor`.
Result<Period> period_from_span(const Result<LocalTime>& anchor, std::string_view duration, bool ends_at_anchor) {
  if (!anchor) return pass(anchor.error());
  const auto span = parse_span(duration);
  if (!span) return pass(span.error());
  const auto other = add_span(*anchor, ends_at_anchor ? negated(*span) : *span);
  if (!other) return pass(other.error());
  return ends_at_anchor ? Period{*other, *anchor} : Period{*anchor, *other};
}

}  // namespace

Result<LocalTime> parse_date_or_time(std::string_view text, LocalTime now) {
  if (text.starts_with('T') || text.find(':') == 2) {
    const auto today = calendar(now.at, now.utc_offset);
    const auto time = text.substr(text.starts_with('T') ? 1 : 0);
    return parse_date_with_offset(fmt::format("{:04}-{:02}-{:02}T{}", today.year, today.month, today.monthday, time),
                                  now.utc_offset);
  }
  const bool has_time = text.find_first_of("T ") != std::string_view::npos;
  return parse_date_with_offset(text, has_time ? now.utc_offset : std::chrono::seconds(0));
}

Result<Span> parse_span(std::string_view text) {
  const auto invalid = [text] { return fail(ErrorKind::invalid, msg::rules::invalid_iso_duration(text)); };
  if (!text.starts_with('P') || text.find_first_of("0123456789") == std::string_view::npos) return invalid();
  Span span;
  bool in_time_part = false;
  for (auto rest = text.substr(1); !rest.empty();) {
    const auto unit = rest.find_first_not_of("-0123456789");
    if (unit == std::string_view::npos) return invalid();
    if (rest.front() == 'T') {
      in_time_part = true;
    } else {
      const auto number = parse_int(rest.substr(0, unit));
      auto* field = field_for_unit(span, rest[unit], in_time_part);
      if (!number || field == nullptr || !std::in_range<std::int32_t>(*number)) return invalid();
      *field += *number;
      if (!std::in_range<std::int32_t>(*field)) return invalid();
    }
    rest.remove_prefix(unit + 1);
  }
  return span;
}

Result<LocalTime> add_span(LocalTime start, const Span& span) {
  const auto plus = [&](const Span& part) {
    return LocalTime{after(start.at, part, start.utc_offset), start.utc_offset};
  };
  // after() limits the year, so the days must not hide that the years and months have left the range.
  if (!is_supported_time(plus({span.years, span.months})) || !is_supported_time(plus(span)))
    return fail(ErrorKind::invalid, msg::rules::time_out_of_range());
  return plus(span);
}

Result<Period> parse_period(std::string_view text, LocalTime now) {
  const auto parts = split(text, '/');
  if (parts.size() == 1 && text.starts_with('P')) return period_from_span(now, text, false);
  if (parts.size() != 2) return fail(ErrorKind::invalid, msg::rules::invalid_period(text));
  const auto start = parse_date_or_time(parts[0], now), end = parse_date_or_time(parts[1], now);
  if (parts[0].starts_with('P')) return period_from_span(end, parts[0], true);
  if (parts[1].starts_with('P')) return period_from_span(start, parts[1], false);
  if (!start || !end) return pass(start ? end.error() : start.error());
  return Period{*start, *end};
}

std::string format_time(LocalTime time, DateForm form) {
  if (form == DateForm::seconds_since_1970) return std::to_string(time.at.seconds);
  if (form == DateForm::seconds_since_year_1)
    return std::to_string(time.at.seconds - parse_date("0001-01-01")->seconds);
  const auto c = calendar(time.at, time.utc_offset);
  const auto date = form == DateForm::week      ? fmt::format("{}-W{:02}-{}", c.weekyear, c.week, c.weekday)
                    : form == DateForm::ordinal ? fmt::format("{}-{:03}", c.year, c.yearday)
                                                : fmt::format("{:04}-{:02}-{:02}", c.year, c.month, c.monthday);
  return fmt::format("{} {:02}:{:02}:{:02}{}", date, c.hour, c.minute, c.second, offset_text(time.utc_offset));
}

std::string format_span(const Span& span) {
  const auto day_count = span.weeks * 7 + span.days, seconds = span.hours * 3600 + span.minutes * 60 + span.seconds;
  std::string text;
  if (span.years != 0) text += with_unit(span.years, "year", 4) + " ";
  if (span.months != 0) text += with_unit(span.months, "month", 2) + " ";
  if (day_count != 0) text += with_unit(day_count, "day", 2) + " ";
  if (seconds != 0 || text.empty()) text += with_unit(seconds, "second");
  const auto length = std::abs(seconds);
  if (length < 60) return text;
  std::vector<std::string> parts;
  if (length >= 3600) parts.push_back(with_unit(length / 3600, "hour"));
  if (length / 60 % 60 != 0) parts.push_back(with_unit(length / 60 % 60, "minute"));
  if (length % 60 != 0) parts.push_back(with_unit(length % 60, "second"));
  return fmt::format("{} ({})", text, join(parts, " "));
}

}  // namespace relevo::rules

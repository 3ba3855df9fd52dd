// Date expressions; see date_expression.hpp.
#include "resmgr/rules/date_expression.hpp"

#include <array>

#include "common/base/text.hpp"
#include "common/message/codes/rules.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/rules/compare.hpp"
#include "resmgr/rules/date.hpp"

namespace relevo::rules {
namespace {

tl::unexpected<Error> at(const pugi::xml_node& node, const Error& error) {
  return in_context(error, xml::path_of(node));
}

Result<std::optional<WallTime>> bound(const pugi::xml_node& node, const char* name, std::chrono::seconds utc_offset) {
  const auto text = xml::attribute(node, name);
  if (!text) return std::optional<WallTime>{};
  auto date = parse_date(*text, utc_offset);
  if (!date) return at(node, date.error());
  return std::optional(*date);
}

Result<Span> read_span(const pugi::xml_node& node) {
  Span span;
  const std::array<std::pair<const char*, std::int64_t*>, 7> fields{
      {{"years", &span.years}, {"months", &span.months}, {"weeks", &span.weeks}, {"days", &span.days},
       {"hours", &span.hours}, {"minutes", &span.minutes}, {"seconds", &span.seconds}}};
  constexpr std::int64_t most = 1'000'000'000;
  for (const auto& [name, value] : fields) {
    const auto text = xml::attribute(node, name);
    if (!text) continue;
    const auto number = parse_int(*text);
    if (!number || *number < 0 || *number > most)
      return at(node, Error{msg::rules::invalid_duration_field(name, *text, most), ErrorKind::invalid});
    *value = *number;
  }
  return span;
}

WallTime next(WallTime time) { return WallTime{time.seconds + 1}; }

Result<Answer> in_bounds(const pugi::xml_node& node, std::optional<WallTime> start, std::optional<WallTime> end,
                         std::chrono::seconds utc_offset, WallTime now) {
  if (const auto duration = xml::child(node, "duration"); duration && start && !end) {
    const auto span = read_span(duration);
    if (!span) return pass(span.error());
    end = after(*start, *span, utc_offset);
  }
  if (start && now < *start) return Answer{false, start};
  if (end && now > *end) return Answer{false, std::nullopt};
  return Answer{start || end, end ? std::optional(next(*end)) : std::nullopt};
}

/// The instant at which the smallest field that the spec looks at changes.
WallTime next_boundary(const pugi::xml_node& spec, const Calendar& c, WallTime now) {
  if (xml::attribute(spec, "seconds")) return next(now);
  if (xml::attribute(spec, "minutes")) return WallTime{now.seconds + 60 - c.second};
  const auto into_hour = c.minute * 60 + c.second;
  if (xml::attribute(spec, "hours")) return WallTime{now.seconds + 3600 - into_hour};
  return WallTime{now.seconds + 86400 - (c.hour * 3600 + into_hour)};
}

/// Returns the phase of the moon in eighths of a synodic month: 0 is the new moon and 4 is the full moon.
///
/// The phase is taken at local noon, so that it changes only at midnight, like the other fields that count days.
std::int64_t moon_phase(const Calendar& local, WallTime now) {
  constexpr std::int64_t synodic_month = 2'551'443;     // 29.530589 days, in seconds
  constexpr std::int64_t known_new_moon = 947'182'440;  // 2000-01-06 18:14 UTC
  constexpr std::int64_t phases = 8;
  const std::int64_t noon = now.seconds + (12 - local.hour) * 3600 - local.minute * 60 - local.second;
  const std::int64_t age = ((noon - known_new_moon) % synodic_month + synodic_month) % synodic_month;
  return (age * phases + synodic_month / 2) / synodic_month % phases;
}

Result<Answer> matches_spec(const pugi::xml_node& spec, std::chrono::seconds utc_offset, WallTime now) {
  const auto c = calendar(now, utc_offset);
  bool holds = true;
  for (const auto& [name, value] : date_spec_fields({now, utc_offset})) {
    const auto text = xml::attribute(spec, name);
    if (!text) continue;
    const auto inside = in_range(*text, value);
    if (!inside) return at(spec, Error{msg::rules::invalid_range(name, *text), ErrorKind::invalid});
    holds = holds && *inside;
  }
  return Answer{holds, next_boundary(spec, c, now)};
}

}  // namespace

DateSpecFields date_spec_fields(LocalTime now) {
  const auto c = calendar(now.at, now.utc_offset);
  return {{{"years", c.year},
           {"months", c.month},
           {"monthdays", c.monthday},
           {"hours", c.hour},
           {"minutes", c.minute},
           {"seconds", c.second},
           {"yeardays", c.yearday},
           {"weekyears", c.weekyear},
           {"weeks", c.week},
           {"weekdays", c.weekday},
           {"moon", moon_phase(c, now.at)}}};
}

Result<Answer> evaluate_date(const pugi::xml_node& node, std::chrono::seconds utc_offset, WallTime now) {
  const auto operation = xml::attribute_or(node, "operation", "in_range");
  const auto start = bound(node, "start", utc_offset);
  if (!start) return pass(start.error());
  const auto end = bound(node, "end", utc_offset);
  if (!end) return pass(end.error());
  if (operation == "date_spec") return matches_spec(xml::child(node, "date_spec"), utc_offset, now);
  if (operation == "gt" && *start)
    return now > **start ? Answer{true, std::nullopt} : Answer{false, next(**start)};
  if (operation == "lt" && *end) return now < **end ? Answer{true, *end} : Answer{false, std::nullopt};
  if (operation == "in_range") return in_bounds(node, *start, *end, utc_offset, now);
  return at(node, Error{msg::rules::date_bound_missing(operation), ErrorKind::invalid});
}

}  // namespace relevo::rules

// iso8601: parses, converts and adds ISO 8601 dates, durations and periods.
#include <optional>

#include "cli/compat/pacemaker/programs.hpp"
#include "cli/compat/tool/declared_tool.hpp"
#include "cli/support/pacemaker_exit.hpp"
#include "cli/support/tool_output.hpp"
#include "common/io/local_time.hpp"
#include "common/message/codes/pacemaker_tool.hpp"
#include "common/message/codes/rules.hpp"
#include "resmgr/rules/iso8601.hpp"

namespace relevo::cli::pacemaker {
namespace {

/// Pacemaker's code for an invalid parameter.
constexpr int exit_invalid_time = 2;

/// Writes the results that the options request.
class TimeWriter {
 public:
  explicit TimeWriter(const Arguments& arguments) : arguments_(arguments) {}

  /// Returns the time that --expected applies to: the date plus the duration.
  Result<std::optional<LocalTime>> write_all() {
    for (const auto step : {&TimeWriter::write_date, &TimeWriter::write_duration, &TimeWriter::write_period,
                            &TimeWriter::write_duration_end})
      if (const auto written = (this->*step)(); !written) return pass(written.error());
    return time_;
  }

  /// Formats a time in the requested notation. It is converted to UTC, except with --local or `keeps_offset`.
  [[nodiscard]] std::string text_of(LocalTime time, bool keeps_offset = false) const {
    using enum rules::DateForm;
    if (!keeps_offset && !arguments_.has("local")) time.utc_offset = {};
    for (const auto& [option, form] :
         {std::pair("seconds", seconds_since_year_1), std::pair("epoch", seconds_since_1970), std::pair("week", week),
          std::pair("ordinal", ordinal)})
      if (arguments_.has(option)) return rules::format_time(time, form);
    return rules::format_time(time, calendar);
  }

 private:
  static Status write_value(const char* title, const char* element, const std::string& text) {
    write_line("{}: {}", title, text);
    add_text_element(xml_result(), element, text);
    return {};
  }

  Status write_date() {
    const auto option = arguments_.last_of({"date", "now"});
    if (option.empty()) return {};
    const bool is_now = option == "now" || arguments_.value("date") == "now";
    const auto date = is_now ? now_ : rules::parse_date_or_time(arguments_.value("date"), now_);
    if (!date) return pass(date.error());
    time_ = *date;
    return write_value(is_now ? "Current date/time" : "Date", "date", text_of(*date));
  }

  Status write_duration() {
    if (!arguments_.has("duration")) return {};
    const auto span = rules::parse_span(arguments_.value("duration"));
    if (!span) return pass(span.error());
    span_ = *span;
    return write_value("Duration", "duration", rules::format_span(*span));
  }

  Status write_period() {
    if (!arguments_.has("period")) return {};
    const auto period = rules::parse_period(arguments_.value("period"), now_);
    if (!period) return pass(period.error());
    write_line("Period: {} to {}", text_of(period->start), text_of(period->end));
    const auto element = add_element(xml_result(), "period");
    add_text_element(element, "start", text_of(period->start));
    add_text_element(element, "end", text_of(period->end));
    return {};
  }

  Status write_duration_end() {
    if (!time_ || !span_) return {};
    const auto end = rules::add_span(*time_, *span_);
    if (!end) return pass(end.error());
    time_ = *end;
    return write_value("Duration ends at", "duration_ends", text_of(*end, true));
  }

  const Arguments& arguments_;
  LocalTime now_ = io::local_now();
  std::optional<LocalTime> time_;
  std::optional<rules::Span> span_;
};

int show_times(const Arguments& arguments) {
  TimeWriter writer(arguments);
  const auto time = writer.write_all();
  if (!time) {
    report("iso8601", time.error());
    return exit_invalid_time;
  }
  return *time && arguments.has("expected") && writer.text_of(**time) != arguments.value("expected") ? exit_error
                                                                                                     : exit_ok;
}

constexpr tool::ToolCommand time_commands[] = {
    {{"-n, --now", "Show the current time"},
     "date period duration expected seconds epoch local ordinal week",
     show_times},
    {{"-d, --date DATE", "Show a date, such as '2026-12-31 18:00:00 +01:00', 2026-365 or 2026-W53-4"},
     "period duration expected seconds epoch local ordinal week",
     show_times},
    {{"-p, --period PERIOD", "Show the bounds of START/END, START/DURATION or DURATION/END"},
     "duration seconds epoch local ordinal week",
     show_times},
    {{"-D, --duration DURATION", "Show a duration, such as P1M or PT90S, and add it to the date"}, "", show_times}};

constexpr Option time_options[] = {{"-E, --expected TEXT", "Exit with status 1 unless the resulting date is TEXT"},
                                   {"-s, --seconds", "Show times as seconds since the start of the year 1"},
                                   {"-S, --epoch", "Show times as seconds since the start of 1970"},
                                   {"-L, --local", "Keep the UTC offset of a time instead of converting it to UTC"},
                                   {"-O, --ordinal", "Show dates as a year and a day of the year"},
                                   {"-W, --week", "Show dates as a year, a week and a day of the week"}};

}  // namespace

int iso8601(const std::vector<std::string>& args) {
  const tool::Tool declaration{
      "iso8601",
      "Usage: iso8601 [-n|-d DATE] [-D DURATION] [-p PERIOD] [OPTION...]\n"
      "Parse and convert ISO 8601 times in the years 1 to 9999. The exit status is 2 for invalid input.",
      time_commands,
      time_options,
      {},
      tool::CommandConflict::first_in_table};
  // As in Pacemaker, a call without a command shows the help.
  const auto parsed = tool::parse(declaration, args);
  if (parsed && parsed->last_of({"now", "date", "period", "duration", "version"}).empty())
    return tool::run(declaration, {"--help"});
  // The usual status for an unknown format is 1, which here means that the date is not the expected one.
  if (const auto format = parsed ? parsed->value("output-as", "text") : "text";
      format != "text" && format != "xml" && format != "none")
    return report("iso8601", {msg::pacemaker_tool::unknown_output_format(format), ErrorKind::not_found});
  return tool::run(declaration, args);
}

}  // namespace relevo::cli::pacemaker

// Converts the options of a health check between their text and their values.
#include "common/health/options.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <set>

#include "common/base/text.hpp"
#include "common/message/codes/check_options.hpp"

namespace relevo::health {
namespace {

using std::chrono::milliseconds;

constexpr std::array<std::string_view, 5> option_names{"interval", "timeout", "fall", "rise", "status"};

/// Also reads seconds with up to three decimal places, as keepalived and curl do.
std::optional<milliseconds> parse_time(std::string_view text) {
  const auto point = text.find('.');
  if (point == std::string_view::npos) return parse_duration(text);
  auto fraction = text.substr(point + 1);
  if (fraction.ends_with('s')) fraction.remove_suffix(1);
  const auto digits = fmt::format("{}{:0<3}", text.substr(0, point), fraction);
  if (fraction.empty() || fraction.size() > 3 || !parse_uint(digits)) return std::nullopt;
  return parse_duration(digits + "ms");
}

Status read_time(std::string_view name, std::string_view value, milliseconds& target) {
  target = parse_time(value).value_or(milliseconds(0));
  if (target >= min_check_time && target <= max_check_time) return {};
  return fail(ErrorKind::invalid, msg::check_options::time_invalid(name, value));
}

Status read_count(std::string_view name, std::string_view value, std::uint32_t& target) {
  const auto count = parse_uint(value).value_or(0);
  if (count == 0 || count > max_check_count)
    return fail(ErrorKind::invalid, msg::check_options::count_invalid(name, value, max_check_count));
  target = static_cast<std::uint32_t>(count);
  return {};
}

std::optional<StatusRange> parse_status_range(std::string_view text) {
  if (text == "any") return any_status;
  const auto dash = text.find('-');
  const auto first = parse_uint(text.substr(0, dash)).value_or(0);
  const auto last = dash == std::string_view::npos ? first : parse_uint(text.substr(dash + 1)).value_or(0);
  if (first < any_status.first || last < first || last > any_status.last) return std::nullopt;
  return StatusRange{static_cast<std::uint16_t>(first), static_cast<std::uint16_t>(last)};
}

Status read_statuses(std::string_view value, std::vector<StatusRange>& target) {
  std::set<StatusRange> ranges;
  for (const auto& part : split(value, ',')) {
    const auto range = parse_status_range(part);
    if (!range) return fail(ErrorKind::invalid, msg::check_options::status_invalid(value));
    ranges.insert(*range);
  }
  for (const auto& range : ranges)
    if (!target.empty() && range.first <= target.back().last + 1)
      target.back().last = std::max(target.back().last, range.last);
    else
      target.push_back(range);
  return {};
}

Status read_option(std::string_view name, std::string_view value, Options& options) {
  if (name == "interval") return read_time(name, value, options.interval);
  if (name == "timeout") return read_time(name, value, options.timeout);
  if (name == "fall") return read_count(name, value, options.fall);
  if (name == "rise") return read_count(name, value, options.rise);
  if (name == "status") return read_statuses(value, options.statuses);
  return fail(ErrorKind::invalid, msg::check_options::unknown(name));
}

std::string time_text(milliseconds time) {
  return time.count() % 1000 == 0 ? fmt::format("{}s", time.count() / 1000) : fmt::format("{}ms", time.count());
}

std::string status_range_text(const StatusRange& range) {
  if (range == any_status) return "any";
  return range.first == range.last ? std::to_string(range.first) : fmt::format("{}-{}", range.first, range.last);
}

}  // namespace

bool Options::accepts_status(std::uint64_t status) const {
  const auto has_status = [status](const StatusRange& range) { return range.first <= status && status <= range.last; };
  return statuses.empty() ? has_status(default_statuses) : std::ranges::any_of(statuses, has_status);
}

bool is_option(std::string_view word) {
  const auto sign = word.find('=');
  return sign != std::string_view::npos && std::ranges::count(option_names, word.substr(0, sign)) != 0;
}

std::string_view without_options(std::string_view text) {
  text = trim(text);
  while (true) {
    const auto word = text.substr(0, text.find_first_of(" \t\r\n"));
    // The query of a URL can also have an equals sign.
    if (const auto sign = word.find_first_of("=/"); sign == std::string_view::npos || word[sign] != '=') return text;
    text = trim(text.substr(word.size()));
  }
}

Result<Options> parse_options(std::string_view text) {
  text = trim(text);
  Options options;
  std::set<std::string> seen;
  for (const auto& word : words(text.substr(0, text.size() - without_options(text).size()))) {
    const auto name = word.substr(0, word.find('='));
    if (!seen.insert(name).second) return fail(ErrorKind::invalid, msg::check_options::repeated(name));
    const auto value = word.substr(std::min(name.size() + 1, word.size()));
    if (const auto read = read_option(name, value, options); !read) return pass(read.error());
  }
  return options;
}

std::string options_text(const Options& options) {
  std::string text;
  if (options.interval.count() != 0) text += fmt::format("interval={} ", time_text(options.interval));
  if (options.timeout.count() != 0) text += fmt::format("timeout={} ", time_text(options.timeout));
  if (options.fall != 0) text += fmt::format("fall={} ", options.fall);
  if (options.rise != 0) text += fmt::format("rise={} ", options.rise);
  std::vector<std::string> ranges;
  std::ranges::transform(options.statuses, std::back_inserter(ranges), status_range_text);
  return ranges.empty() ? text : fmt::format("{}status={} ", text, join(ranges, ","));
}

}  // namespace relevo::health

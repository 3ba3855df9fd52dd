// Derives the heartbeat interval from advert_int, and writes it to the totem section of cluster.conf.
#include "cli/import/keepalived/timers.hpp"

#include <algorithm>
#include <array>

#include "cli/session/config_change.hpp"
#include "common/base/text.hpp"
#include "common/config/syntax.hpp"

namespace relevo::cli::keepalived {
namespace {

using std::chrono::milliseconds;

/// Only an advert_int below this value changes the timers.
constexpr Microseconds fast_advert_limit = milliseconds(300);
/// The limits of the heartbeat interval. The fast profile's default of 4 ms suits only idle machines, because a busy
/// machine delays packets by more than that.
constexpr milliseconds max_heartbeat_interval{100}, min_heartbeat_interval{10};
/// The comment that precedes the lines written by an import. Timers without it were set by the administrator.
/// Only this prefix identifies the comment, because releases differ in the text after it.
constexpr std::string_view import_marker = "    # by 'relevo import keepalived' for advert_int:";

std::vector<std::string> timer_lines(milliseconds interval) {
  return {fmt::format("{} the next import replaces the following 3 lines", import_marker), "    profile: fast",
          fmt::format("    heartbeat_interval: {}", interval.count()),
          fmt::format("    link_timeout: {}", 2 * interval.count())};
}

/// Returns the lines of cluster.conf without those that an import has written.
std::vector<std::string> without_imported_timers(const std::string& text) {
  auto lines = split(text, '\n');
  const auto own =
      std::find_if(lines.begin(), lines.end(), [](const auto& line) { return line.starts_with(import_marker); });
  if (own == lines.end()) return lines;
  auto end = own + 1;
  for (const auto* name : {"profile:", "heartbeat_interval:", "link_timeout:"})
    if (end != lines.end() && trim(*end).starts_with(name)) ++end;
  lines.erase(own, end);
  return lines;
}

}  // namespace

std::optional<milliseconds> wanted_heartbeat_interval(const std::vector<Service>& services) {
  auto shortest = fast_advert_limit;
  for (const auto& service : services)
    for (const auto& instances : service.instances)
      for (const auto* one : instances) shortest = std::min(shortest, one->advert_interval);
  if (shortest == fast_advert_limit) return std::nullopt;
  return std::clamp(std::chrono::duration_cast<milliseconds>(shortest), min_heartbeat_interval, max_heartbeat_interval);
}

Result<std::string> with_heartbeat_interval(const std::string& text, std::optional<milliseconds> interval) {
  constexpr std::array timer_keys = {"profile", "token", "link_timeout", "heartbeat_interval"};
  auto lines = without_imported_timers(text);
  const auto file = config::parse_sections(join(lines, "\n"), "the configuration");
  if (!file) return pass(file.error());
  for (const auto& section : file->sections) {
    if (section.name != "totem" || !interval) continue;
    const bool has_timers = std::any_of(section.entries.begin(), section.entries.end(), [&](const auto& entry) {
      return std::find(timer_keys.begin(), timer_keys.end(), entry.key) != timer_keys.end();
    });
    const auto own = has_timers ? std::vector<std::string>() : timer_lines(*interval);
    lines.insert(lines.begin() + static_cast<std::ptrdiff_t>(section.line), own.begin(), own.end());
    break;
  }
  return join(lines, "\n");
}

Result<bool> set_heartbeat_interval(std::optional<milliseconds> interval) {
  const auto file = session::read_config_file(io::find_root(""));
  if (!file && !interval) return false;
  if (!file) return pass(file.error());
  const auto wanted = with_heartbeat_interval(file->text, interval);
  if (!wanted) return pass(wanted.error());
  if (*wanted == file->text) return false;
  if (const auto done = session::change_everywhere("", *file, *wanted); !done) return pass(done.error());
  return true;
}

bool has_imported_timers() {
  const auto file = session::read_config_file(io::find_root(""));
  return file && file->text.find(import_marker) != std::string::npos;
}

}  // namespace relevo::cli::keepalived

// Derives the heartbeat interval from advert_int, and writes it to the totem section of cluster.conf.
#include "cli/keepalived/speed.hpp"

#include <algorithm>
#include <array>

#include "cli/quorum/change.hpp"
#include "common/base/text.hpp"
#include "common/config/syntax.hpp"

namespace relevo::cli::keepalived {
namespace {

using std::chrono::milliseconds;

/// Only an advert_int below this value changes the timers.
constexpr Seconds slowest_quick = milliseconds(300);
/// The limits of the heartbeat interval. The fast profile's default of 4 ms suits only idle machines, because a busy
/// machine delays packets by more than that.
constexpr milliseconds slowest_pace{100}, fastest_pace{10};
/// The comment that precedes the lines written by an import. Timers without it were set by the administrator.
constexpr const char* mark =
    "    # by 'relevo import keepalived' for advert_int: the next one writes these 3 lines anew";

std::vector<std::string> lines_for(milliseconds pace) {
  return {mark, "    profile: fast", fmt::format("    heartbeat_interval: {}", pace.count()),
          fmt::format("    link_timeout: {}", 2 * pace.count())};
}

/// Returns the lines of cluster.conf without those that an import has written.
std::vector<std::string> others_lines(const std::string& text) {
  auto lines = split(text, '\n');
  const auto own = std::find(lines.begin(), lines.end(), mark);
  if (own == lines.end()) return lines;
  auto end = own + 1;
  for (const auto* name : {"profile:", "heartbeat_interval:", "link_timeout:"})
    if (end != lines.end() && trim(*end).starts_with(name)) ++end;
  lines.erase(own, end);
  return lines;
}

}  // namespace

std::optional<milliseconds> wanted_pace(const std::vector<Service>& services) {
  auto least = slowest_quick;
  for (const auto& service : services)
    for (const auto& instances : service.instances)
      for (const auto* one : instances) least = std::min(least, one->advert);
  if (least == slowest_quick) return std::nullopt;
  return std::clamp(std::chrono::duration_cast<milliseconds>(least), fastest_pace, slowest_pace);
}

Result<std::string> with_pace(const std::string& text, std::optional<milliseconds> pace) {
  constexpr std::array times = {"profile", "token", "link_timeout", "heartbeat_interval"};
  auto lines = others_lines(text);
  const auto file = config::parse_sections(join(lines, "\n"), "the configuration");
  if (!file) return pass(file.error());
  for (const auto& section : file->sections) {
    if (section.name != "totem" || !pace) continue;
    const bool has_times = std::any_of(section.entries.begin(), section.entries.end(), [&](const auto& entry) {
      return std::find(times.begin(), times.end(), entry.key) != times.end();
    });
    const auto own = has_times ? std::vector<std::string>() : lines_for(*pace);
    lines.insert(lines.begin() + static_cast<std::ptrdiff_t>(section.line), own.begin(), own.end());
    break;
  }
  return join(lines, "\n");
}

Result<bool> set_pace(std::optional<milliseconds> pace) {
  const auto file = quorum::read_config_file(io::find_root(""));
  if (!file && !pace) return false;
  if (!file) return pass(file.error());
  const auto wanted = with_pace(file->text, pace);
  if (!wanted) return pass(wanted.error());
  if (*wanted == file->text) return false;
  if (const auto done = quorum::change_everywhere("", *file, *wanted); !done) return pass(done.error());
  return true;
}

bool is_sped_up() {
  const auto file = quorum::read_config_file(io::find_root(""));
  return file && file->text.find(mark) != std::string::npos;
}

}  // namespace relevo::cli::keepalived

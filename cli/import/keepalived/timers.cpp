// Derives the heartbeat interval from advert_int, and writes it to the totem section of cluster.conf.
#include "cli/import/keepalived/timers.hpp"

#include <algorithm>
#include <array>

#include "cli/session/config_change.hpp"
#include "common/base/text.hpp"
#include "common/config/edit/editor.hpp"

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

/// Returns the text of cluster.conf without the lines that an import has written.
Result<std::string> without_imported_timers(const std::string& text) {
  auto editor = config::Editor::parse(text, "the configuration");
  if (!editor) return pass(editor.error());
  std::size_t number = 1;
  while (number <= editor->last_line() && !editor->line(number).starts_with(import_marker)) ++number;
  if (number > editor->last_line()) return text;
  editor->erase(number++);
  for (const auto* name : {"profile:", "heartbeat_interval:", "link_timeout:"})
    if (number <= editor->last_line() && trim(editor->line(number)).starts_with(name)) editor->erase(number++);
  return editor->text();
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
  const auto cleaned = without_imported_timers(text);
  if (!cleaned) return pass(cleaned.error());
  auto editor = config::Editor::parse(*cleaned, "the configuration");
  if (!editor) return pass(editor.error());
  const auto is_timer = [&timer_keys](const config::Entry& entry) {
    return std::find(timer_keys.begin(), timer_keys.end(), entry.key) != timer_keys.end();
  };
  const auto* totem = config::find_section(editor->root(), "totem");
  if (interval && totem != nullptr && std::ranges::none_of(totem->entries, is_timer))
    editor->prepend(*totem, timer_lines(*interval));
  return editor->text();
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

// Watches the main process of the unit in /proc. Source: proc(5).
#include "cli/admin/files/reload.hpp"

#include <algorithm>
#include <set>

#include "cli/support/file_stamps.hpp"
#include "cli/support/process.hpp"
#include "common/base/text.hpp"
#include "common/base/time.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/file_sync.hpp"
#include "resmgr/unit_guard/host/systemctl.hpp"

namespace relevo::cli::files {
namespace {

/// Returns the fields of /proc/PID/stat after the name: the state, the parent, and so on. There are at least two.
std::vector<std::string> process_fields(const std::string& pid) {
  const auto text = io::read_file(fmt::format("/proc/{}/stat", pid)).value_or("");
  auto fields = words(text.substr(text.rfind(')') + 1));
  fields.resize(std::max<std::size_t>(fields.size(), 2));
  return fields;
}

std::set<std::string> children_of(const std::string& pid) {
  std::set<std::string> children;
  for (const auto& entry : entries_of("/proc"))
    if (const auto other = entry.filename().string(); parse_uint(other) && process_fields(other)[1] == pid)
      children.insert(other);
  return children;
}

bool is_busy(const std::string& pid) {
  const auto state = process_fields(pid)[0];
  return state == "R" || state == "D";
}

bool replaces_workers(const std::string& pid) {
  const auto name = io::read_file(fmt::format("/proc/{}/comm", pid)).value_or("");
  return std::ranges::count(words("nginx openresty haproxy apache2 httpd"), trim(name)) != 0;
}

}  // namespace

Status reload_unit(const std::string& unit) {
  using Clock = std::chrono::steady_clock;
  const std::string main(
      trim(unit_guard::systemctl({"show", "--value", "--property", "MainPID"}, {unit}).value_or("")));
  const auto workers = replaces_workers(main) ? children_of(main) : std::set<std::string>();
  if (!unit_guard::systemctl({"reload"}, {unit})) return fail(msg::file_sync::reload_failed(unit));
  auto last_activity = Clock::now();
  const auto has_been_idle = [&](Duration time) {
    if (is_busy(main)) last_activity = Clock::now();
    return Clock::now() - last_activity >= time;
  };
  if (workers.empty()) {
    // The main process of a busy server is never idle, so the wait has a limit.
    (void)wait_until([&] { return has_been_idle(1s); }, 15s, 100ms);
    return {};
  }
  bool has_new_worker = false;
  const auto has_ended = [&] {
    has_new_worker = !std::ranges::includes(workers, children_of(main));
    // The program can also be waiting for a name server.
    return has_new_worker || has_been_idle(15s);
  };
  (void)wait_until(has_ended, 3min, 100ms);
  if (!has_new_worker) return fail(msg::file_sync::reload_rejected(unit));
  // The old workers accept connections until the new ones are ready.
  pause_for(1s);
  return {};
}

}  // namespace relevo::cli::files

// Records how keepalived runs, and starts it again from that record. The record is a shell script that uses systemd if
// keepalived ran as a unit, and the original command line otherwise.
#include "agents/ocf/resource.d/relevo/tracker/keepalived_restart.hpp"

#include <fmt/format.h>

#include <filesystem>
#include <set>

#include "agents/ocf/resource.d/relevo/tracker/host.hpp"
#include "common/io/file.hpp"

namespace relevo::agents::tracker {
namespace {

std::string restart_script_path(const std::string& folder) { return folder + "/restart-keepalived"; }

bool succeeds_as_root(const std::string& command) {
  auto spec = shell_process_for(command, "root");
  spec.timeout = std::chrono::seconds(20);
  return io::run_and_wait(spec).exit_code == 0;
}

std::string quoted_for_shell(const std::string& text) {
  std::string out = "'";
  for (const char c : text) out += c == '\'' ? std::string("'\\''") : std::string(1, c);
  return out + "'";
}

/// Returns one command for each keepalived that runs. Child processes have the command line of their parent.
std::string manual_start_commands() {
  std::set<std::vector<std::string>> seen;
  std::string script;
  for (const auto pid : keepalived_processes(KeepalivedRole::addresses)) {
    const auto process = fmt::format("/proc/{}", pid);
    const auto arguments = command_line(process);
    if (arguments.empty() || !seen.insert(arguments).second) continue;
    std::error_code ignored;
    const auto directory = std::filesystem::read_symlink(process + "/cwd", ignored).string();
    script += fmt::format("cd {}; setsid --fork", quoted_for_shell(directory));
    for (const auto& argument : arguments) script += " " + quoted_for_shell(argument);
    script += " </dev/null\n";
  }
  return script;
}

void wait_for_keepalived(bool is_running) {
  constexpr int attempts = 50;
  for (int i = 0; i < attempts && keepalived_processes(KeepalivedRole::addresses).empty() == is_running; ++i)
    sleep_for(poll_interval);
}

}  // namespace

Status record_keepalived(const std::string& folder) {
  std::string script;
  if (succeeds_as_root("systemctl is-enabled keepalived")) script = "systemctl enable keepalived\n";
  const bool is_unit = io::file_exists("/run/systemd/system") && succeeds_as_root("systemctl is-active keepalived");
  script += is_unit ? "systemctl start keepalived\n" : manual_start_commands();
  if (auto made = io::make_directories(folder, 0755); !made) return made;
  return io::write_file_durably(restart_script_path(folder), script, 0600);
}

void restart_keepalived(const std::string& folder) {
  const auto path = restart_script_path(folder);
  if (!io::file_exists(path)) return;
  // keepalived exits a second after it has released its addresses, and refuses to start while it still runs.
  wait_for_keepalived(false);
  (void)succeeds_as_root(". " + quoted_for_shell(path));
  wait_for_keepalived(true);
  std::error_code ignored;
  std::filesystem::remove(path, ignored);
}

}  // namespace relevo::agents::tracker

// Calling systemctl and reading its answers.
#include "cli/supervisor/systemd.hpp"

#include <map>

#include "cli/support/process.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/supervisor.hpp"

namespace relevo::cli::supervisor {
namespace {

std::string unit_name(std::size_t daemon) { return std::string(daemon_names[daemon]) + ".service"; }

}  // namespace

bool systemd_manages(const io::Root& root) {
  if (!root.prefix.empty() || !io::file_exists("/run/systemd/system") || live_supervisor(root)) return false;
  for (const auto* folder :
       {"/etc/systemd/system/", "/usr/local/lib/systemd/system/", "/lib/systemd/system/", "/usr/lib/systemd/system/"})
    if (io::file_exists(folder + unit_name(resmgrd))) return true;
  return false;
}

Status systemd_order(const std::string& verb) {
  const auto done = run_tool("systemctl", {"--no-block", verb, unit_name(membershipd), unit_name(resmgrd)});
  return done ? Status{} : pass(done.error());
}

void systemd_reset_failed() {
  // This fails for a unit that is not loaded, which has nothing to reset.
  (void)run_tool("systemctl", {"reset-failed", unit_name(membershipd), unit_name(resmgrd)});
}

Unit unit_from(std::string_view lines) {
  std::map<std::string, std::string, std::less<>> facts;
  for (const auto& line : split(lines, '\n'))
    if (const auto equals = line.find('='); equals != std::string::npos)
      facts[line.substr(0, equals)] = line.substr(equals + 1);
  const auto number = [&](const char* name) { return parse_uint(facts[name]).value_or(0); };
  Unit unit;
  unit.active = facts["ActiveState"];
  unit.daemon.restarts = static_cast<std::uint32_t>(number("NRestarts"));
  if (const auto pid = number("MainPID"); pid != 0) unit.daemon.process.pid = static_cast<pid_t>(pid);
  if (const auto& result = facts["Result"]; !result.empty() && result != "success")
    unit.daemon.last_end = result == "exit-code" ? msg::supervisor::exit_with_code(number("ExecMainStatus"))
                                                 : msg::supervisor::exit_with_unit_result(result);
  return unit;
}

Result<Unit> systemd_unit(std::size_t daemon) {
  const auto lines = run_tool(
      "systemctl", {"show", "--property=ActiveState,MainPID,NRestarts,Result,ExecMainStatus", unit_name(daemon)});
  if (!lines) return pass(lines.error());
  auto unit = unit_from(*lines);
  unit.daemon.process = identify(unit.daemon.process.pid).value_or(ProcessId{});
  return unit;
}

UserMessage journal_tail(std::size_t daemon, std::size_t lines) {
  const auto text = run_tool(
      "journalctl", {"--no-pager", "--output=cat", "--lines=" + std::to_string(lines), "--unit=" + unit_name(daemon)});
  return text ? verbatim(trim(*text)) : text.error().reason;
}

}  // namespace relevo::cli::supervisor

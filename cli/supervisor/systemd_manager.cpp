// Runs systemctl for the units of the daemons, and parses its output.
#include "cli/supervisor/systemd_manager.hpp"

#include <map>

#include "cli/supervisor/builtin_manager.hpp"
#include "cli/support/process.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/cluster.hpp"
#include "common/message/codes/supervisor.hpp"

namespace relevo::cli::supervisor {
namespace {

/// The state of a daemon's unit.
struct Unit {
  DaemonRecord daemon;
  std::string active;  ///< ActiveState: active, inactive, activating, deactivating or failed
  [[nodiscard]] bool is_down() const { return active == "inactive" || active == "failed"; }
};

std::string unit_name(std::size_t daemon) { return std::string(daemon_names[daemon]) + ".service"; }

/// Runs systemctl with the names of both units as its last arguments. systemd orders the two jobs itself.
Status systemctl_both_units(std::vector<std::string> arguments) {
  arguments.insert(arguments.end(), {unit_name(membershipd), unit_name(resmgrd)});
  const auto done = run_tool("systemctl", arguments);
  return done ? Status{} : pass(done.error());
}

Result<Unit> query_unit(std::size_t daemon) {
  const auto lines = run_tool(
      "systemctl", {"show", "--property=ActiveState,MainPID,NRestarts,Result,ExecMainStatus", unit_name(daemon)});
  if (!lines) return pass(lines.error());
  std::map<std::string, std::string, std::less<>> properties;
  for (const auto& line : split(*lines, '\n'))
    if (const auto equals = line.find('='); equals != std::string::npos)
      properties[line.substr(0, equals)] = line.substr(equals + 1);
  const auto number = [&](const char* name) { return parse_uint(properties[name]).value_or(0); };
  Unit unit;
  unit.active = properties["ActiveState"];
  unit.daemon.restarts = static_cast<std::uint32_t>(number("NRestarts"));
  unit.daemon.process = identify(static_cast<pid_t>(number("MainPID"))).value_or(ProcessId{});
  if (const auto& result = properties["Result"]; !result.empty() && result != "success")
    unit.daemon.last_end = result == "exit-code" ? msg::supervisor::exit_with_code(number("ExecMainStatus"))
                                                 : msg::supervisor::exit_with_unit_result(result);
  return unit;
}

bool units_are_down() {
  for (std::size_t i = 0; i < daemon_names.size(); ++i)
    if (const auto unit = query_unit(i); !unit || !unit->is_down()) return false;
  return true;
}

/// Returns the last lines of a daemon's journal, or the reason why they cannot be read.
UserMessage journal_tail(std::size_t daemon, std::size_t lines) {
  const auto text = run_tool(
      "journalctl", {"--no-pager", "--output=cat", "--lines=" + std::to_string(lines), "--unit=" + unit_name(daemon)});
  return text ? verbatim(trim(*text)) : text.error().reason;
}

}  // namespace

bool SystemdManager::is_available() {
  if (!io::file_exists("/run/systemd/system")) return false;
  for (const auto* directory :
       {"/etc/systemd/system/", "/usr/local/lib/systemd/system/", "/lib/systemd/system/", "/usr/lib/systemd/system/"})
    if (io::file_exists(directory + unit_name(resmgrd))) return true;
  return false;
}

Status SystemdManager::check_not_running() const {
  bool all_run = true, any_runs = false;
  for (std::size_t i = 0; i < daemon_names.size(); ++i) {
    const auto unit = query_unit(i);
    if (!unit) return pass(unit.error());
    all_run = all_run && unit->active == "active";
    any_runs = any_runs || !unit->is_down();
  }
  if (all_run) return fail(ErrorKind::exists, msg::cluster::already_running_under_systemd());
  if (!any_runs && any_daemon(what_runs(root_)))
    return fail(ErrorKind::exists, msg::cluster::daemons_outside_systemd());
  return {};
}

Status SystemdManager::start() {
  // Clear an earlier failure, so that check_start_progress() does not report it. The command fails for a unit that is
  // not loaded, which has nothing to reset.
  (void)systemctl_both_units({"reset-failed"});
  return systemctl_both_units({"--no-block", "start"});
}

Status SystemdManager::check_start_progress() const {
  for (std::size_t i = 0; i < daemon_names.size(); ++i)
    if (const auto unit = query_unit(i); unit && unit->active == "failed")
      return fail(msg::cluster::unit_keeps_failing(daemon_names[i], unit->daemon.last_end, journal_tail(i, 5)));
  return {};
}

std::chrono::milliseconds SystemdManager::poll_interval() const { return std::chrono::milliseconds(200); }

void SystemdManager::cancel_start() { (void)systemctl_both_units({"--no-block", "stop"}); }

Status SystemdManager::stop(const StopWaiter& wait) {
  // Daemons can run outside their units, for example after their supervisor was killed. A new supervisor stops them.
  if (units_are_down()) return BuiltinManager(root_).stop(wait);
  // Stopping the resources can take longer than the time limit of run_tool(), so systemctl must not wait.
  if (auto requested = systemctl_both_units({"--no-block", "stop"}); !requested) return requested;
  if (wait(units_are_down)) return {};
  return fail(ErrorKind::timeout, msg::supervisor::units_stop_timed_out());
}

Status SystemdManager::stop_resmgr(const StopWaiter& wait) {
  if (units_are_down()) return BuiltinManager(root_).stop_resmgr(wait);
  if (const auto requested = run_tool("systemctl", {"--no-block", "stop", unit_name(resmgrd)}); !requested)
    return pass(requested.error());
  if (wait([] { return query_unit(resmgrd).map(&Unit::is_down).value_or(false); })) return {};
  return fail(ErrorKind::timeout, msg::supervisor::units_stop_timed_out());
}

Status SystemdManager::set_enabled(bool enabled) {
  // A marker from the time before the units were installed would make relevo-hostd start a disabled cluster.
  return systemctl_both_units({enabled ? "enable" : "disable"}).and_then([this] {
    return BuiltinManager(root_).set_enabled(false);
  });
}

bool SystemdManager::is_enabled() const {
  return hostd_starts_cluster(root_) ||
         io::file_exists("/etc/systemd/system/multi-user.target.wants/" + unit_name(membershipd));
}

Running SystemdManager::processes() const {
  Running running;
  for (std::size_t i = 0; i < daemon_names.size(); ++i)
    if (auto unit = query_unit(i)) running.daemons[i] = std::move(unit->daemon);
  return running;
}

std::string SystemdManager::status_text(const Running&) const { return "systemd"; }

UserMessage SystemdManager::unsupervised_warning(const Running&) const { return {}; }

UserMessage SystemdManager::not_responding_warning(std::size_t daemon) const {
  return msg::cluster::unit_not_responding(daemon_names[daemon]);
}

}  // namespace relevo::cli::supervisor

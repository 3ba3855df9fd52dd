// The programs and files through which a script can reach keepalived. Source: keepalived(8).
#include "common/script_scan/keepalived_commands.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/script_scan/shell_syntax.hpp"

namespace relevo::script_scan {
namespace {

constexpr std::string_view process_tools =
    "systemctl service rc-service invoke-rc.d deb-systemd-invoke initctl start stop restart reload status sv svc "
    "s6-svc supervisorctl monit snap chkconfig update-rc.d rc-update start-stop-daemon pidof pgrep ps pstree top lsof "
    "fuser ss netstat pidofproc checkproc status_of_proc check_procs journalctl";
constexpr std::string_view signal_tools = "kill killall pkill killproc skill";
/// These programs use names that only contain the word, such as `lb_keepalived_1` or `org.keepalived.Vrrp1`.
constexpr std::string_view container_and_bus_tools =
    "docker docker-compose podman podman-compose nerdctl crictl ctr busctl dbus-send gdbus snmpget snmpwalk";

/// Returns whether the path is that of keepalived's program or init script, and not a directory like /etc/keepalived.
bool is_keepalived_program(const std::string& path) {
  return base_name(path) == "keepalived" &&
         is_listed(base_name(path.substr(0, path.rfind('/'))), "keepalived bin sbin init.d rc.d service sv");
}

/// Returns whether an argument, which may be a pattern or a list, selects the process or the unit.
bool names_keepalived(const std::string& argument) {
  auto text = to_lower(argument);
  std::erase_if(text, [](char c) { return c == '[' || c == ']'; });
  std::ranges::replace_if(
      text, [](char c) { return std::string_view("^$*|,=~(){}<>\\\"';").find(c) != std::string_view::npos; }, ' ');
  return std::ranges::any_of(words(text), [](const std::string& word) {
    return is_keepalived_program(word) || word.starts_with("keepalived@") ||
           is_listed(word,
                     "keepalive keepalived. keepalived.service keepalived.daemon snap.keepalived.daemon "
                     "snap.keepalived.daemon.service /keepalived/");
  });
}

bool contains_keepalived(const std::string& argument) {
  const auto text = to_lower(argument);
  return text.find("keepalived") != std::string::npos && text.find_first_of("/ ") == std::string::npos &&
         text.find("exporter") == std::string::npos &&
         (text.find('.') == std::string::npos || text.starts_with("org.") ||
          text.find_first_of("=:") != std::string::npos);
}

/// Returns whether the argument is a PID file, lock file or state dump that keepalived writes.
bool is_runtime_file(const std::string& path) {
  if (path.find(' ') != std::string::npos) return false;
  const auto name = base_name(path);
  return path.ends_with("/subsys/keepalived") || path.ends_with("/keepalived/*.pid") ||
         is_listed(name, "keepalived.pid keepalived*.pid vrrp.pid keepalived_vrrp.pid keepalived-vrrp.pid") ||
         (!path.starts_with("/etc/") &&
          is_listed(name, "keepalived.data keepalived.stats keepalived.json keepalived_parent.data"));
}

}  // namespace

bool is_process_tool(const std::string& program) {
  return is_listed(program, process_tools) || is_listed(program, signal_tools) ||
         is_listed(program, container_and_bus_tools);
}

std::optional<Action> action_on_keepalived(const std::vector<std::string>& arguments, bool reads_process_list) {
  const auto program = base_name(arguments[0]);
  const auto any = [&](auto test) { return std::any_of(arguments.begin() + 1, arguments.end(), test); };
  const auto has = [&](std::string_view list) {
    return is_listed(program, list) || any([&](const std::string& one) { return is_listed(one, list); });
  };
  if (is_listed(program, "echo printf logger mail mailx wall :")) return std::nullopt;
  if (is_listed(program, "grep egrep fgrep awk gawk mawk sed") && !has("-v -vE -Ev -vi -iv -vw -wv -ve") &&
      (reads_process_list || any([](const std::string& one) { return one.starts_with("/proc/"); })) &&
      any(names_keepalived))
    return Action::query;
  const bool is_daemon = program == "keepalived";
  if (is_daemon && has("-v --version -t --config-test --genhash")) return std::nullopt;
  // pkill and pgrep also match a part of the name.
  const bool is_abbreviated = is_listed(program, "pkill pgrep") && has("keep keepa keepal keepali keepaliv");
  if (!is_daemon && !is_abbreviated && !(is_process_tool(program) && any(names_keepalived)) &&
      !(is_listed(program, container_and_bus_tools) && any(contains_keepalived)) && !any(is_runtime_file))
    return std::nullopt;
  if (has("start --start restart try-restart condrestart reload force-reload reload-or-restart enable up -HUP -SIGHUP "
          "HUP"))
    return Action::start;
  if (has("status -0 -s0 0 -USR1 -USR2 -SIGUSR1 -SIGUSR2 USR1 USR2")) return Action::query;
  if (has(signal_tools) || has("stop --stop disable mask down pause")) return Action::stop;
  const bool prints_signal = any([](const std::string& one) { return one.starts_with("--signum"); });
  return is_daemon && !prints_signal ? Action::start : Action::query;
}

}  // namespace relevo::script_scan

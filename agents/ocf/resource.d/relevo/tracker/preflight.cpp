// Builds a node's preflight report for the keepalived import, and stops keepalived during the takeover.
#include "agents/ocf/resource.d/relevo/tracker/preflight.hpp"

#include <arpa/inet.h>
#include <grp.h>
#include <ifaddrs.h>
#include <pwd.h>
#include <signal.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <ctime>
#include <filesystem>
#include <set>

#include "agents/ocf/resource.d/relevo/tracker/async_check.hpp"
#include "agents/ocf/resource.d/relevo/tracker/host.hpp"
#include "agents/ocf/resource.d/relevo/tracker/keepalived_restart.hpp"
#include "common/base/text.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/tracker.hpp"
#include "common/script_scan/scan.hpp"
#include "resmgr/model/ocf.hpp"

namespace relevo::agents::tracker {
namespace {

namespace fs = std::filesystem;

constexpr Duration max_check_time = std::chrono::seconds(10), max_preflight_time = std::chrono::seconds(30);
constexpr int not_found = 127, not_executable = 126;  // exit codes of the shell

/// Returns whether keepalived starts at boot with VRRP. With `--check` it would only balance load.
bool starts_at_boot() {
  std::error_code error;
  const auto options = io::read_file("/etc/default/keepalived", 1U << 16).value_or("") +
                       io::read_file("/etc/sysconfig/keepalived", 1U << 16).value_or("");
  return options.find("--check") == std::string::npos &&
         fs::is_symlink("/etc/systemd/system/multi-user.target.wants/keepalived.service", error) &&
         fs::file_size("/etc/keepalived/keepalived.conf", error) > 0 && !error;
}

io::ChildResult run_shell(const std::string& script, const std::string& user, Duration limit) {
  auto spec = shell_process_for(script, user);
  spec.timeout = limit;
  return io::run_and_wait(spec);
}

/// For a command that runs as root, returns the first path that another user can modify: the program or one of its
/// parent directories. Returns an empty string if there is none. A sticky directory may be writable by others, because
/// they cannot replace its entries.
std::string first_insecure_path(const std::string& command, const std::string& user) {
  const auto arguments = words(command);
  const auto account = script_user(user);
  if (account.substr(0, account.find(':')) != "root" || arguments.empty() || !arguments[0].starts_with('/')) return {};
  for (auto path = arguments[0];; path = fs::path(path).parent_path().string()) {
    struct stat status{};
    if (::stat(path.c_str(), &status) != 0) return {};
    const bool is_sticky = S_ISDIR(status.st_mode) && (status.st_mode & S_ISVTX) != 0;
    if (status.st_uid != 0 || ((status.st_mode & (S_IWGRP | S_IWOTH)) != 0 && !is_sticky)) return path;
    if (path == "/") return {};
  }
}

/// Checks a script without running it. Returns `no-user`, `missing`, `barred` (not executable) or an empty string.
std::string script_problem(const std::string& command, const std::string& user) {
  const auto account = script_user(user);
  const auto colon = account.find(':');
  if (::getpwnam(account.substr(0, colon).c_str()) == nullptr) return "no-user";
  if (colon != std::string::npos && ::getgrnam(account.substr(colon + 1).c_str()) == nullptr) return "no-user";
  const auto arguments = words(command);
  if (arguments.empty() || !arguments[0].starts_with('/') || arguments[0].find_first_of("'\"$`;") != std::string::npos)
    return "";
  if (::access(arguments[0].c_str(), F_OK) != 0) return "missing";
  return ::access(arguments[0].c_str(), X_OK) == 0 ? "" : "barred";
}

/// Runs a check once, and returns its problem as a RESULT of the report, or an empty string if it passes.
/// Without `may_run`, a script is only inspected.
std::string run_check_once(const Check& check, bool may_run) {
  if (const auto builtin = builtin_check_for(check.script)) {
    const auto limit = std::min(check.timeout, max_check_time);
    return (is_asynchronous(*builtin) ? run_check_blocking(*builtin, limit) : run_local_check(*builtin)) ? "" : "fails";
  }
  if (auto problem = script_problem(check.script, check.user); !problem.empty() || !may_run) return problem;
  const auto done = run_shell(check.script, check.user, std::min(check.timeout, max_check_time));
  if (done.timed_out) return "slow";
  if (done.exit_code == not_found) return "missing";
  if (done.exit_code == not_executable) return "barred";
  return done.exit_code == 0 ? "" : "fails";
}

/// Returns the first interface whose IPv4 subnet contains one of the addresses, or an empty string.
std::string interface_for(const std::vector<std::string>& addresses) {
  ifaddrs* first = nullptr;
  if (::getifaddrs(&first) != 0) return {};
  const std::unique_ptr<ifaddrs, void (*)(ifaddrs*)> all(first, ::freeifaddrs);
  for (const auto* one = first; one != nullptr; one = one->ifa_next) {
    if (one->ifa_addr == nullptr || one->ifa_netmask == nullptr || one->ifa_addr->sa_family != AF_INET) continue;
    const auto own = reinterpret_cast<const sockaddr_in*>(one->ifa_addr)->sin_addr.s_addr;
    const auto mask = reinterpret_cast<const sockaddr_in*>(one->ifa_netmask)->sin_addr.s_addr;
    for (const auto& text : addresses) {
      in_addr wanted{};
      // A /32 address does not define a subnet.
      if (::inet_pton(AF_INET, without_interface(text).c_str(), &wanted) == 1 && mask != ~0U &&
          ((own ^ wanted.s_addr) & mask) == 0)
        return one->ifa_name;
    }
  }
  return {};
}

/// Returns the instances of which this node has at least one address.
std::vector<std::string> held_instances(const Rules& rules) {
  const auto local = local_addresses(rules.instances);
  // The list is unavailable while many addresses change. They must not count as released then.
  const auto is_local = [&local](const std::string& address) { return !local || local->contains(address); };
  std::vector<std::string> out;
  for (const auto& instance : rules.instances)
    if (std::ranges::any_of(instance.addresses, is_local)) out.push_back(instance.name);
  return out;
}

/// Returns the `uses:` words of the report.
std::string keepalived_uses(const Call& call) {
  constexpr std::size_t max_size = 2000;  // limits the size of the node attribute
  std::string out;
  for (int i = 0; const auto command = call.parameter(fmt::format("inspect-{}", i)); ++i)
    for (const auto& use : script_scan::scan_command(*command).uses)
      if (out.size() < max_size)
        out += fmt::format(" uses:{}:{}:{}:{}", i, static_cast<int>(use.action), use.line, join(words(use.file), "?"));
  return out;
}

/// Returns whether an include matches a file. The import assumes that the main file is in /etc/keepalived, so the
/// other default directory and that of `keepalived -f FILE` are also searched.
bool include_matches(const std::string& pattern) {
  constexpr std::string_view assumed = "/etc/keepalived/";
  if (!script_scan::regular_files(pattern).empty()) return true;
  if (!pattern.starts_with(assumed)) return false;
  std::set<fs::path> directories = {"/usr/local/etc/keepalived"};
  for (const auto pid : keepalived_processes(KeepalivedRole::addresses))
    for (std::string previous; const auto& argument : command_line(fmt::format("/proc/{}", pid))) {
      if (previous == "-f" || previous == "--use-file" || argument.starts_with("--use-file="))
        directories.insert(fs::path(argument.substr(argument.find('=') + 1)).parent_path());
      previous = argument;
    }
  return std::ranges::any_of(directories, [&](const fs::path& directory) {
    return !script_scan::regular_files(directory / pattern.substr(assumed.size())).empty();
  });
}

/// Returns the value of `vip-scout`. Checks are skipped after `max_preflight_time`, so that the probe does not time
/// out.
std::string report(const Call& call, const Rules& rules) {
  std::string out = call.parameter_or("scout", "");
  const auto add = [&out](const std::string& what, const std::string& name, const std::string& result) {
    if (!result.empty()) out += fmt::format(" {}:{}={}", what, name, result);
  };
  if (!keepalived_processes(KeepalivedRole::addresses).empty()) out += " running";
  if (starts_at_boot()) out += " at-boot";
  for (const auto& instance : held_instances(rules)) out += " holds:" + instance;
  out += " inspected";
  // A check that depends on keepalived could stop it, so the inspection comes before any check runs.
  if (const auto uses = keepalived_uses(call); !uses.empty()) return out + uses;
  for (int i = 0; const auto pattern = call.parameter(fmt::format("include-{}", i)); ++i)
    if (include_matches(*pattern)) add("include", std::to_string(i), "exists");
  const auto start_time = std::time(nullptr);
  for (const auto& [name, check] : rules.checks) {
    if (check.is_tracked_file || name.starts_with("interface-") ||
        std::chrono::seconds(std::time(nullptr) - start_time) >= max_preflight_time)
      continue;
    const auto path = first_insecure_path(check.script, check.user);
    add("open", name, path);
    add("check", name, run_check_once(check, path.empty() || !call.parameter("secure")));
  }
  for (const auto& instance : rules.instances) {
    for (const auto& target : instance.notify_targets)
      for (const auto& [event, script] : target.scripts) {
        const auto name = target.name + "-" + event;
        add("open", name, first_insecure_path(script.command, script.user));
        add("script", name, script_problem(script.command, script.user));
      }
    std::error_code error;
    for (const auto& weighted : instance.check_weights)
      if (const auto name = weighted.check.substr(std::min<std::size_t>(weighted.check.size(), 10));
          weighted.check.starts_with("interface-") && !fs::exists("/sys/class/net/" + name, error))
        add("nic", name, interface_for(instance.addresses) + ".");
  }
  return out;
}

}  // namespace

bool is_preflight(const Call& call) { return call.parameter("scout").has_value(); }

Answer run_preflight(const Call& call, const Rules& rules) {
  if (call.parameter("ends"))
    return {keepalived_processes(KeepalivedRole::addresses).empty() ? model::ocf_not_running : model::ocf_ok, {}};
  if (call.parameter("restarts")) restart_keepalived(call.state_folder());
  io::ChildSpec spec;
  spec.program = call.variable("HA_SBIN_DIR").value_or("/usr/sbin") + "/attrd_updater";
  spec.arguments = {"--name", "vip-scout", "--update", report(call, rules)};
  spec.environment = {{"PATH", "/usr/sbin:/usr/bin:/sbin:/bin"}};
  spec.timeout = max_check_time;
  if (const auto done = io::run_and_wait(spec); done.exit_code != 0)
    return {model::ocf_error, msg::tracker::cannot_publish_preflight(trim(done.err))};
  return {model::ocf_not_running, {}};
}

Answer stop_keepalived(const Call& call, const Rules& rules) {
  constexpr auto active_node_delay = std::chrono::milliseconds(800), stop_poll_interval = std::chrono::milliseconds(20);
  constexpr int max_polls = 1000;
  const auto has_any = [&rules] { return !held_instances(rules).empty(); };
  if (const auto saved = record_keepalived(call.state_folder()); !saved)
    return {model::ocf_error, saved.error().reason};
  // Disabling the unit takes time, so it is done before the addresses are released and the downtime begins.
  (void)run_shell("systemctl disable keepalived", "root", max_check_time);
  const bool is_active_node = has_any();
  if (is_active_node) sleep_for(active_node_delay);
  std::error_code error;
  if (fs::exists("/run/systemd/system", error))
    (void)run_shell("systemctl stop --no-block keepalived", "root", max_check_time);
  for (const auto pid : keepalived_processes(KeepalivedRole::addresses)) ::kill(pid, SIGTERM);
  // keepalived releases the addresses at once, but exits a second later. The active node waits only for the release.
  const auto is_released = [&] {
    return is_active_node ? !has_any() : keepalived_processes(KeepalivedRole::addresses).empty();
  };
  for (int i = 0; i < max_polls && !is_released(); ++i) sleep_for(stop_poll_interval);
  return is_released() ? Answer{} : Answer{model::ocf_error, msg::tracker::keepalived_did_not_stop()};
}

}  // namespace relevo::agents::tracker

// Starts, stops and monitors `keepalived --check`. Source: keepalived(8), `--check` and SIGHUP.
#include "agents/ocf/resource.d/relevo/tracker/balancer.hpp"

#include <signal.h>

#include <algorithm>

#include "agents/lib/metadata.hpp"
#include "agents/ocf/resource.d/relevo/tracker/host.hpp"
#include "common/base/text.hpp"
#include "common/io/fd.hpp"
#include "common/io/file.hpp"
#include "common/message/codes/tracker.hpp"
#include "resmgr/model/ocf.hpp"
#include "resmgr/model/vip_score.hpp"

namespace relevo::agents::tracker {
namespace {

constexpr int max_polls = 100;  // tenths of a second

std::string balancer_config_path(const Call& call) { return call.state_folder() + "/keepalived-balancing.conf"; }

bool is_balancer_stopped(const std::string& file) {
  return keepalived_processes(KeepalivedRole::balancing, file).empty();
}

/// Returns the main process, whose parent is not in the list. It forwards signals to its children.
pid_t main_process(const std::vector<pid_t>& processes) {
  for (const auto pid : processes) {
    const auto text = io::read_file(fmt::format("/proc/{}/stat", pid), 4096).value_or("");
    const auto parts = words(std::string_view(text).substr(text.rfind(')') + 1));
    const auto parent = parts.size() > 1 ? parse_int(parts[1]) : std::nullopt;
    if (parent && std::find(processes.begin(), processes.end(), *parent) == processes.end()) return pid;
  }
  return processes.front();
}

/// Returns whether this stop is part of a restart that only changes the configuration. That is the case if the CIB
/// still places the resource on this node, with a different value of `balancing`.
///
/// keepalived then keeps running, and the start reloads it. A real restart would interrupt load balancing until
/// keepalived's health checks have passed again.
bool is_config_reload(const Call& call) {
  const auto node = call.meta("on_node").value_or("");
  io::ChildSpec spec;
  spec.program = call.variable("HA_SBIN_DIR").value_or("/usr/sbin") + "/cibadmin";
  spec.arguments = {"--query", "--xpath",
                    fmt::format("//primitive[@id='{0}'] | //rsc_location[@rsc='{0}-clone' and @node='{1}']",
                                vip_score::balancer, node)};
  spec.environment = {{"PATH", "/usr/sbin:/usr/bin:/sbin:/bin"}};
  spec.timeout = std::chrono::seconds(5);
  spec.output_limit = 8U << 20;
  const auto found = io::run_and_wait(spec);
  const auto has_attribute = [&found](const std::string& name, const std::string& value) {
    return found.out.find(fmt::format("{}=\"{}\"", name, escaped(value))) != std::string::npos;
  };
  return found.exit_code == 0 && has_attribute("node", node) && has_attribute("name", "balancing") &&
         !has_attribute("value", call.parameter_or("balancing", ""));
}

}  // namespace

bool is_balancer(const Call& call) { return call.instance().starts_with(vip_score::balancer); }

Answer start_balancing(const Call& call) {
  const auto file = balancer_config_path(call);
  const auto managed_pids = keepalived_processes(KeepalivedRole::balancing, file);
  // A load-balancing keepalived that was started outside the cluster counts as running.
  if (managed_pids.empty() && !keepalived_processes(KeepalivedRole::balancing).empty()) return {};
  if (auto made = io::make_directories(call.state_folder(), 0755); !made)
    return {model::ocf_error, made.error().reason};
  if (auto written = io::write_file_durably(file, call.parameter_or("balancing", ""), 0600); !written)
    return {model::ocf_error, written.error().reason};
  if (!managed_pids.empty())
    return ::kill(main_process(managed_pids), SIGHUP) == 0 ? Answer{}
                                                           : Answer{model::ocf_error, verbatim(io::errno_text(errno))};
  // keepalived exits a second after it has released its addresses, and refuses to start while it still runs.
  for (int i = 0; i < max_polls && !keepalived_processes(KeepalivedRole::addresses).empty(); ++i)
    sleep_for(poll_interval);
  if (!keepalived_processes(KeepalivedRole::addresses).empty())
    return {model::ocf_error, msg::tracker::vrrp_keepalived_still_running()};
  const auto done =
      io::run_and_wait(shell_process_for("exec keepalived --check -f " + file + " > /dev/null 2>&1", "root"));
  // keepalived detaches, and exits silently on an error. The start succeeds only if it runs for one second in a row.
  constexpr int required_polls = 10;
  int stable_polls = 0;
  for (int i = 0; i < 2 * required_polls && stable_polls < required_polls && done.exit_code == 0;
       ++i, sleep_for(poll_interval))
    stable_polls = is_balancer_stopped(file) ? 0 : stable_polls + 1;
  if (stable_polls == required_polls) return {};
  return {model::ocf_not_installed, msg::tracker::balancer_exited(file)};
}

Answer stop_balancing(const Call& call) {
  const auto file = balancer_config_path(call);
  if (is_balancer_stopped(file) || is_config_reload(call)) return {};
  for (const int signal : {SIGTERM, SIGKILL}) {
    for (const auto pid : keepalived_processes(KeepalivedRole::balancing, file)) ::kill(pid, signal);
    for (int i = 0; i < max_polls / 2 && !is_balancer_stopped(file); ++i) sleep_for(poll_interval);
  }
  return is_balancer_stopped(file) ? Answer{} : Answer{model::ocf_error, msg::tracker::keepalived_did_not_stop()};
}

Answer monitor_balancing(const Call& call) {
  // A probe ignores a keepalived that was started outside the cluster, so that the cluster does not try to stop it.
  const bool is_active_here =
      !keepalived_processes(KeepalivedRole::balancing, call.is_probe() ? balancer_config_path(call) : "").empty();
  return {is_active_here ? model::ocf_ok : model::ocf_not_running, {}};
}

}  // namespace relevo::agents::tracker

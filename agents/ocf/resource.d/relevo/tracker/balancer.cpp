// Starts, stops and monitors `keepalived --check`. Source: keepalived(8), `--check` and SIGHUP.
#include "agents/ocf/resource.d/relevo/tracker/balancer.hpp"

#include <signal.h>

#include <algorithm>

#include "agents/lib/metadata.hpp"
#include "agents/ocf/resource.d/relevo/tracker/host.hpp"
#include "common/base/text.hpp"
#include "common/base/worth.hpp"
#include "common/io/fd.hpp"
#include "common/io/file.hpp"

namespace relevo::agents::tracker {
namespace {

constexpr int tries = 100;  // tenths of a second

std::string file_of(const Call& call) { return call.state_folder() + "/keepalived-balancing.conf"; }

bool is_gone(const std::string& file) { return keepalived_processes(Duty::balancing, file).empty(); }

/// Returns the main process, whose parent is not in the list. It forwards signals to its children.
pid_t first_of(const std::vector<pid_t>& processes) {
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
bool is_to_go_on(const Call& call) {
  const auto node = call.meta("on_node").value_or("");
  io::ChildSpec spec;
  spec.program = call.variable("HA_SBIN_DIR").value_or("/usr/sbin") + "/cibadmin";
  spec.arguments = {
      "--query", "--xpath",
      fmt::format("//primitive[@id='{0}'] | //rsc_location[@rsc='{0}-clone' and @node='{1}']", worth::balancer, node)};
  spec.environment = {{"PATH", "/usr/sbin:/usr/bin:/sbin:/bin"}};
  spec.timeout = std::chrono::seconds(5);
  spec.output_limit = 8U << 20;
  const auto found = io::run_and_wait(spec);
  const auto says = [&found](const std::string& name, const std::string& value) {
    return found.out.find(fmt::format("{}=\"{}\"", name, escaped(value))) != std::string::npos;
  };
  return found.exit_code == 0 && says("node", node) && says("name", "balancing") &&
         !says("value", call.parameter_or("balancing", ""));
}

}  // namespace

bool is_balancer(const Call& call) { return call.instance().starts_with(worth::balancer); }

Answer start_balancing(const Call& call) {
  const auto file = file_of(call);
  const auto own = keepalived_processes(Duty::balancing, file);
  // A load-balancing keepalived that was started outside the cluster counts as running.
  if (own.empty() && !keepalived_processes(Duty::balancing).empty()) return {};
  if (auto made = io::make_directories(call.state_folder(), 0755); !made) return {Exit::error, made.error().message};
  if (auto written = io::write_file_durably(file, call.parameter_or("balancing", ""), 0600); !written)
    return {Exit::error, written.error().message};
  if (!own.empty()) return ::kill(first_of(own), SIGHUP) == 0 ? Answer{} : Answer{Exit::error, io::errno_text(errno)};
  // keepalived exits a second after it has released its addresses, and refuses to start while it still runs.
  for (int i = 0; i < tries && !keepalived_processes(Duty::addresses).empty(); ++i) sleep_for(a_tenth);
  if (!keepalived_processes(Duty::addresses).empty())
    return {Exit::error, "the keepalived that had the addresses does not end: tried again"};
  const auto done = io::run_and_wait(shell_for("exec keepalived --check -f " + file + " > /dev/null 2>&1", "root"));
  // keepalived detaches, and exits silently on an error. The start succeeds only if it runs for one second in a row.
  constexpr int enough = 10;
  int seen = 0;
  for (int i = 0; i < 2 * enough && seen < enough && done.exit_code == 0; ++i, sleep_for(a_tenth))
    seen = is_gone(file) ? 0 : seen + 1;
  if (seen == enough) return {};
  return {Exit::not_installed,
          "keepalived does not stay, so no load is balanced here; 'keepalived --check --dont-fork --log-console -f " +
              file + "' says why"};
}

Answer stop_balancing(const Call& call) {
  const auto file = file_of(call);
  if (is_gone(file) || is_to_go_on(call)) return {};
  for (const int signal : {SIGTERM, SIGKILL}) {
    for (const auto pid : keepalived_processes(Duty::balancing, file)) ::kill(pid, signal);
    for (int i = 0; i < tries / 2 && !is_gone(file); ++i) sleep_for(a_tenth);
  }
  return is_gone(file) ? Answer{} : Answer{Exit::error, "keepalived does not end"};
}

Answer look_at_balancing(const Call& call) {
  // A probe ignores a keepalived that was started outside the cluster, so that the cluster does not try to stop it.
  const bool is_here = !keepalived_processes(Duty::balancing, call.is_probe() ? file_of(call) : "").empty();
  return {is_here ? Exit::ok : Exit::not_running, ""};
}

}  // namespace relevo::agents::tracker

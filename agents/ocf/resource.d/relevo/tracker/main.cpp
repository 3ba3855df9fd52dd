// ocf:relevo:tracker runs health checks on every node and computes the node's priority for each virtual IP.
// The agent starts, monitors and stops the process that does this (tracker_process.cpp). It also has modes for the
// keepalived import (preflight.hpp, balancer.hpp).
#include <fcntl.h>
#include <signal.h>
#include <sys/file.h>
#include <unistd.h>

#include <array>
#include <cstdlib>

#include "agents/lib/ocf.hpp"
#include "agents/ocf/resource.d/relevo/tracker/async_check.hpp"
#include "agents/ocf/resource.d/relevo/tracker/balancer.hpp"
#include "agents/ocf/resource.d/relevo/tracker/mail.hpp"
#include "agents/ocf/resource.d/relevo/tracker/preflight.hpp"
#include "agents/ocf/resource.d/relevo/tracker/tracker_process.hpp"
#include "common/base/text.hpp"
#include "common/io/fd.hpp"
#include "common/io/file.hpp"
#include "common/io/program.hpp"
#include "common/message/codes/tracker.hpp"
#include "resmgr/model/ocf.hpp"

namespace {

using namespace relevo;
using namespace relevo::agents;

constexpr const char* daemon_argument = "keep";  // the internal command-line argument that selects daemon_main()
constexpr std::string_view prefix = "OCF_RESKEY_";
/// Environment variable with the pid of the daemon that ran the agent. The pid identifies one run of the cluster.
constexpr const char* caller_variable = "RELEVO_TRACKER_CALLER";

Metadata metadata() {
  Metadata m{"tracker",
             "1.0",
             "Runs health checks for virtual IPs",
             "Runs health checks on each node and publishes the node's priority for each virtual IP. The results of "
             "the health checks raise or lower the node's priority."
             "'relevo import keepalived' and 'relevo vip' configure this agent through the parameters check-NAME, "
             "script-NAME, instance-NAME and related ones.",
             {},
             {{"start", "20s"},
              {"stop", "20s"},
              {"monitor", "20s", "10s", "0"},
              {"validate-all", "20s"},
              {"meta-data", "5s"}}};
  return m;
}

Result<tracker::Rules> rules_of(const Call& call) {
  std::map<std::string, std::string> parameters;
  for (const auto& [name, value] : call.environment())
    if (name.starts_with(prefix) && !name.starts_with("OCF_RESKEY_CRM_meta"))
      parameters[name.substr(prefix.size())] = value;
  return tracker::read_rules(parameters);
}

/// Returns the path of the pid file. The tracker process holds a lock on this file while the resource is running.
std::string lock_path(const Call& call) {
  const auto instance = call.instance();
  return call.state_folder() + "/tracker-" + instance.substr(0, instance.find(':')) + ".pid";
}

/// Returns the file with an exclusive lock, or an invalid descriptor if it cannot be opened or locked.
io::Fd try_lock(const std::string& path) {
  io::Fd file(::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0644));
  if (!file.valid() || ::flock(file.get(), LOCK_EX | LOCK_NB) != 0) return {};
  return file;
}

bool is_running(const Call& call) { return io::file_exists(lock_path(call)) && !try_lock(lock_path(call)).valid(); }

bool wait_for(bool running, const Call& call, int tenths) {
  for (int i = 0; i < tenths; ++i) {
    if (is_running(call) == running) return true;
    struct timespec tenth{0, 100'000'000};
    ::nanosleep(&tenth, nullptr);
  }
  return is_running(call) == running;
}

Answer start(const Call& call) {
  if (tracker::is_balancer(call)) return tracker::start_balancing(call);
  if (is_running(call)) return {};
  if (const auto rules = rules_of(call); !rules) return {model::ocf_not_configured, rules.error().reason};
  if (auto made = io::make_directories(call.state_folder(), 0755); !made)
    return {model::ocf_error, made.error().reason};
  const auto started = io::start_program({.path = "/proc/self/exe",
                                          .name = "tracker",
                                          .arguments = {daemon_argument},
                                          .environment = {{caller_variable, std::to_string(::getppid())}}},
                                         {.descriptors = {io::null_device, io::null_device, io::null_device},
                                          .close_other_descriptors = true,
                                          .group = io::ProcessGroup::new_session});
  if (!started) return {model::ocf_error, started.error().reason};
  return wait_for(true, call, 50) ? Answer{} : Answer{model::ocf_error, msg::tracker::process_did_not_start()};
}

Answer stop(const Call& call) {
  if (tracker::is_balancer(call)) return tracker::stop_balancing(call);
  if (tracker::is_preflight(call)) {
    // The cluster also stops a preflight resource to recover from a failed probe. That must not affect keepalived.
    // A stop receives the parameters of the probe, so the import uses a separate resource ID for `ends`.
    if (!call.parameter("ends")) return {};
    return tracker::stop_keepalived(call, rules_of(call).value_or(tracker::Rules{}));
  }
  const auto path = lock_path(call);
  for (const int signal : {SIGTERM, SIGKILL}) {
    if (!is_running(call)) break;
    const auto text = io::read_file(path, 32);
    const auto pid = text ? parse_int(trim(*text)) : std::nullopt;
    if (pid && *pid > 1) ::kill(static_cast<pid_t>(*pid), signal);
    (void)wait_for(false, call, 30);
  }
  if (is_running(call)) return {model::ocf_error, msg::tracker::process_did_not_stop()};
  ::unlink(path.c_str());
  return {};
}

Answer monitor(const Call& call) {
  if (tracker::is_balancer(call)) return tracker::monitor_balancing(call);
  if (!tracker::is_preflight(call)) return {is_running(call) ? model::ocf_ok : model::ocf_not_running, {}};
  const auto rules = rules_of(call);
  return rules ? tracker::run_preflight(call, *rules) : Answer{model::ocf_not_configured, rules.error().reason};
}

Answer validate(const Call& call) {
  const auto rules = rules_of(call);
  return rules ? Answer{} : Answer{model::ocf_not_configured, rules.error().reason};
}

/// The main function of the tracker process.
///
/// On SIGTERM it releases the lock at once, so that the stop action does not wait for notify scripts. If a new tracker
/// process holds the lock a moment later, the resource was restarted with new rules. Otherwise the cluster is stopping
/// on this node, and the scripts get the event STOP.
int daemon_main() {
  constexpr Duration restart_window = std::chrono::milliseconds(1500), shutdown_timeout = std::chrono::minutes(2);
  const auto call = Call::from_environment(daemon_argument);
  auto lock = try_lock(lock_path(call));
  auto rules = rules_of(call);
  if (!lock.valid() || !rules) return 1;
  const auto pid = std::to_string(::getpid()) + "\n";
  if (::ftruncate(lock.get(), 0) != 0 || ::write(lock.get(), pid.data(), pid.size()) < 0) return 1;
  io::Loop loop;
  io::Timer wait(loop), limit(loop);
  const auto state_file = lock_path(call) + ".told";
  const auto instance = call.instance();
  tracker::TrackerProcess process(
      loop, std::move(*rules),
      {instance.substr(0, instance.find(':')), call.variable("HA_SBIN_DIR").value_or("/usr/sbin") + "/attrd_updater",
       call.state_folder(), state_file, call.variable(caller_variable).value_or("0")});
  loop.on_signals({SIGTERM, SIGINT}, [&](int) {
    process.cancel_checks();
    lock.reset();
    limit.after(shutdown_timeout, [&] { loop.stop(); });
    wait.after(restart_window, [&] {
      const bool is_replaced = is_running(call);
      process.shut_down(!is_replaced, [&, is_replaced] {
        if (!is_replaced) ::unlink(state_file.c_str());
        loop.stop();
      });
    });
  });
  process.start();
  loop.run();
  return 0;
}

}  // namespace

int main(int argc, char** argv) {
  if (argc == 2 && std::string_view(argv[1]) == daemon_argument) return daemon_main();
  if (argc == 2 && std::string_view(argv[1]) == tracker::send_mail_argument) return tracker::send_mail();
  if (argc == 5 && std::string_view(argv[1]) == tracker::check_port_argument)
    return tracker::check_port_main(argv[2], argv[3], static_cast<int>(parse_int(argv[4]).value_or(AF_UNSPEC)));
  return run_agent(argc, argv, metadata(),
                   {{"start", start}, {"stop", stop}, {"monitor", monitor}, {"validate-all", validate}});
}

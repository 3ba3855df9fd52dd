// Starts the supervisor as a background process, asks it to stop, and interprets its state file.
#include "cli/supervisor/builtin_manager.hpp"

#include <unistd.h>

#include <csignal>
#include <filesystem>

#include "cli/support/output.hpp"
#include "cli/support/process.hpp"
#include "common/io/file.hpp"
#include "common/io/installation.hpp"
#include "common/io/program.hpp"
#include "common/message/codes/cluster.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/supervisor.hpp"

namespace relevo::cli::supervisor {
namespace {

/// A start has failed when a daemon has exited this many times in a row, each time soon after its start.
constexpr std::uint32_t quick_deaths_of_failed_start = 4;

/// Starts the supervisor in its own session, so that neither Ctrl-C nor a hangup reaches it. It adopts daemons that
/// are already running. With `stop_only`, it only stops them. Fails if the supervisor is not running after 5 s.
Status start_supervisor(const io::Root& root, bool stop_only) {
  for (const auto& directory : {root.run_dir(), root.log_dir()})
    if (auto made = io::make_directories(directory, 0755); !made) return made;
  if (::access(root.run_dir().c_str(), W_OK) != 0 && errno == EACCES)
    return fail(ErrorKind::permission, msg::supervisor::run_directory_denied(root.run_dir()));
  const auto log_path = root.log_dir() + "/supervisor.log";
  const auto log = open_log(log_path);
  const int output = log.valid() ? log.get() : io::null_device;
  io::Program program{
      .path = io::installation().tool, .name = "relevo", .arguments = {"cluster", "supervise", "--root", root.prefix}};
  if (stop_only) program.arguments.emplace_back("--stop");
  const io::ProcessSetup setup{.descriptors = {io::null_device, output, output}, .close_other_descriptors = true};
  if (auto started = io::start_detached(program, setup); !started) return fail(started.error().reason);
  // With `stop_only`, the supervisor may already have stopped the daemons and exited.
  if (wait_until([&] { return live_supervisor(root) || (stop_only && !any_daemon(what_runs(root))); },
                 std::chrono::seconds(5)))
    return {};
  return fail(msg::supervisor::start_failed(log_path));
}

}  // namespace

Status BuiltinManager::check_not_running() const {
  if (supervisor_pid_ != 0) return fail(ErrorKind::exists, msg::cluster::already_running(supervisor_pid_));
  return {};
}

Status BuiltinManager::start() {
  for (std::size_t i = 0; i < log_sizes_.size(); ++i) log_sizes_[i] = log_size(root_, i);
  if (any_daemon(what_runs(root_))) print_warning(msg::cluster::daemons_adopted());
  return start_supervisor(root_, false);
}

Status BuiltinManager::check_start_progress() const {
  const auto running = read_running(root_);
  if (!running) return fail(msg::cluster::supervisor_exited(root_.log_dir()));
  for (std::size_t i = 0; i < daemon_names.size(); ++i)
    if (running->daemons[i].quick_deaths >= quick_deaths_of_failed_start)
      return fail(msg::cluster::daemon_keeps_failing(daemon_names[i], running->daemons[i].last_end, log_file(root_, i),
                                                     log_tail(root_, i, 5, log_sizes_[i])));
  return {};
}

std::chrono::milliseconds BuiltinManager::poll_interval() const { return std::chrono::milliseconds(20); }

void BuiltinManager::cancel_start() {
  if (const auto running = live_supervisor(root_)) send_signal(running->supervisor, SIGTERM);
}

Status BuiltinManager::stop(const StopWaiter& wait) {
  const auto running = what_runs(root_);
  if (!is_alive(running.supervisor)) {
    if (!any_daemon(running)) return fail(ErrorKind::not_connected, msg::supervisor::cluster_not_running());
    if (auto started = start_supervisor(root_, true); !started) return started;
  } else if (!send_signal(running.supervisor, SIGTERM) && is_alive(running.supervisor)) {
    return fail(ErrorKind::permission, msg::supervisor::stop_not_permitted());
  }
  // Do not wait for one process. If the supervisor is killed, its standby process continues the stop.
  if (wait([this] { return !live_supervisor(root_) && !any_daemon(what_runs(root_)); })) return {};
  return fail(ErrorKind::timeout, msg::supervisor::daemons_stop_timed_out(root_.log_dir()));
}

Status BuiltinManager::stop_resmgr(const StopWaiter& wait) {
  const auto running = what_runs(root_);
  // A supervisor would restart a resource manager that it has not stopped itself.
  const bool is_supervised = is_alive(running.supervisor);
  const auto& target = is_supervised ? running.supervisor : running.daemons[resmgrd].process;
  if (!send_signal(target, is_supervised ? SIGUSR1 : SIGTERM) && is_alive(target))
    return fail(ErrorKind::permission, msg::supervisor::stop_not_permitted());
  if (wait([this] { return !is_alive(what_runs(root_).daemons[resmgrd].process); })) return {};
  return fail(ErrorKind::timeout, msg::supervisor::daemons_stop_timed_out(root_.log_dir()));
}

Status BuiltinManager::set_enabled(bool enabled) {
  const auto marker = enabled_marker(root_);
  if (!enabled) {
    std::error_code error;
    std::filesystem::remove(marker, error);
    return error ? fail(ErrorKind::permission, msg::general::context(marker, error.message())) : Status{};
  }
  if (auto made = io::make_directories(root_.state_dir(), 0755); !made) return made;
  return io::write_file_durably(marker, "", 0644);
}

bool BuiltinManager::is_enabled() const { return hostd_starts_cluster(root_); }

Running BuiltinManager::processes() const { return what_runs(root_); }

std::string BuiltinManager::status_text(const Running& running) const {
  return is_alive(running.supervisor) ? fmt::format("running (PID {})", running.supervisor.pid) : std::string();
}

UserMessage BuiltinManager::unsupervised_warning(const Running& running) const {
  return any_daemon(running) && !is_alive(running.supervisor) ? msg::cluster::supervisor_not_running() : UserMessage();
}

UserMessage BuiltinManager::not_responding_warning(std::size_t daemon) const {
  return msg::cluster::daemon_not_responding(daemon_names[daemon]);
}

}  // namespace relevo::cli::supervisor

// A failover depends on none of this, because the supervisor restarts the daemons by itself.
#include "cli/commands/run/children.hpp"

#include <sys/wait.h>
#include <unistd.h>

#include <atomic>
#include <csignal>
#include <utility>

#include "cli/supervisor/running.hpp"
#include "cli/support/exit_codes.hpp"
#include "common/io/installation.hpp"
#include "common/io/program.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/run.hpp"

namespace relevo::cli::run {
namespace {

constexpr std::chrono::seconds supervisor_restart_interval{1}, metrics_restart_interval{5};

std::atomic<pid_t> supervisor_pid = 0;
std::atomic<bool> has_stop_signal = false, has_reload_signal = false;

void on_signal(int signal) {
  if (signal == SIGHUP) has_reload_signal = true;
  if (signal != SIGTERM && signal != SIGINT) return;
  has_stop_signal = true;
  // The handover must not wait for a request of the main loop.
  if (const pid_t pid = supervisor_pid; pid != 0) ::kill(pid, SIGTERM);
}

/// Returns the pid, or 0 after it has logged an error.
pid_t start_child(const io::Program& program) {
  const auto pid = io::start_program(program, {.descriptors = {io::null_device, STDOUT_FILENO, STDOUT_FILENO},
                                               .close_other_descriptors = true,
                                               .group = io::ProcessGroup::new_group,
                                               .signals = io::SignalState::reset});
  if (!pid) log::write(Level::error, msg::run::program_failed(program.path, pid.error().reason));
  return pid.value_or(0);
}

}  // namespace

void handle_signals() {
  struct sigaction action{};
  action.sa_handler = on_signal;
  action.sa_flags = SA_RESTART;
  for (const int signal : {SIGTERM, SIGINT, SIGHUP, SIGCHLD, SIGPIPE}) ::sigaction(signal, &action, nullptr);
}

bool is_stop_requested() { return has_stop_signal; }

bool take_reload_request() { return has_reload_signal.exchange(false); }

void Children::want_daemons(bool are_wanted) {
  are_wanted_ = are_wanted;
  has_started_ = has_started_ || are_wanted;
  if (must_stop_ && !are_wanted) return;
  must_stop_ = !are_wanted;
  supervisor_due_ = {};
  if (const pid_t pid = supervisor_pid; pid != 0 && !are_wanted) ::kill(pid, SIGTERM);
  keep_supervisor();
}

void Children::want_metrics(const std::string& address) {
  if (address == metrics_address_) return;
  stop_metrics();
  metrics_address_ = address;
  metrics_due_ = {};
}

bool Children::poll() {
  int status = 0;
  for (pid_t pid = 0; (pid = ::waitpid(-1, &status, WNOHANG)) > 0;) {
    if (pid == metrics_pid_) metrics_pid_ = 0;
    if (pid != supervisor_pid) continue;
    supervisor_pid = 0;
    if (are_wanted_ && WIFEXITED(status) && WEXITSTATUS(status) == exit_ok) return false;
  }
  if (has_stop_signal && !has_daemons()) return false;
  keep_supervisor();
  if (metrics_pid_ == 0 && metrics_address_ != "off" && !has_stop_signal && Clock::now() >= metrics_due_) {
    metrics_due_ = Clock::now() + metrics_restart_interval;
    metrics_pid_ = start_child({.path = io::installation().daemons + "/relevo-metrics",
                                .arguments = {"--root", root_.prefix, "--listen", metrics_address_}});
  }
  return true;
}

bool Children::has_daemons() const {
  return supervisor_pid != 0 || supervisor::any_daemon(supervisor::what_runs(root_));
}

void Children::keep_supervisor() {
  const bool is_stopping = has_stop_signal || must_stop_;
  if (supervisor_pid != 0 || Clock::now() < supervisor_due_ || !(is_stopping ? has_daemons() : are_wanted_)) return;
  supervisor_due_ = Clock::now() + supervisor_restart_interval;
  io::Program program{.path = io::installation().tool,
                      .name = "relevo",
                      .arguments = {"cluster", "supervise", "--attached", "--root", root_.prefix},
                      .environment = {{"RELEVO_SHORT_LIFETIMES", "1"}}};
  if (is_stopping) program.arguments.emplace_back("--stop");
  supervisor_pid = start_child(program);
  // The signal handler did not know the pid yet.
  if (has_stop_signal && !is_stopping) on_signal(SIGTERM);
}

void Children::stop_metrics() {
  if (metrics_pid_ == 0) return;
  ::kill(metrics_pid_, SIGKILL);
  (void)io::wait_for_exit(std::exchange(metrics_pid_, 0));
}

}  // namespace relevo::cli::run

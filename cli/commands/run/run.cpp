// This process reads the file, and keeps the supervisor and relevo-metrics running. A failover does not depend on it.
#include "cli/commands/run/run.hpp"

#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <atomic>
#include <csignal>
#include <filesystem>

#include "cli/commands/run/file_sync.hpp"
#include "cli/commands/run/node_setup.hpp"
#include "cli/commands/run/start_guard.hpp"
#include "cli/plans/run/agreement.hpp"
#include "cli/supervisor/preflight.hpp"
#include "cli/supervisor/running.hpp"
#include "cli/supervisor/stop.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/output.hpp"
#include "common/io/installation.hpp"
#include "common/io/program.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/run.hpp"
#include "common/message/codes/supervisor.hpp"

namespace relevo::cli::run {
namespace {

using Clock = std::chrono::steady_clock;

constexpr const char* default_state_directory = "/var/lib/relevo-run";
constexpr std::chrono::milliseconds idle_interval{1000}, busy_interval{200}, restart_interval{5000};

std::atomic<pid_t> supervisor_pid = 0;
std::atomic<bool> is_stop_requested = false, is_reload_requested = false;

void on_signal(int signal) {
  if (signal == SIGHUP) is_reload_requested = true;
  if (signal != SIGTERM && signal != SIGINT) return;
  is_stop_requested = true;
  // The handover must not wait for a request of the main loop.
  if (const pid_t pid = supervisor_pid; pid != 0) ::kill(pid, SIGTERM);
}

/// As the first process of a container, it gets only the signals that it handles.
void handle_signals() {
  struct sigaction action{};
  action.sa_handler = on_signal;
  action.sa_flags = SA_RESTART;
  for (const int signal : {SIGTERM, SIGINT, SIGHUP, SIGCHLD, SIGPIPE}) ::sigaction(signal, &action, nullptr);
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

/// The main loop, after the node has been prepared.
class Foreground {
 public:
  Foreground(io::Root root, std::string path, std::optional<run_file::File> file)
      : root_(std::move(root)), path_(std::move(path)), sync_(root_, std::move(file)), guard_(root_) {}

  int run() {
    while (reap_children()) {
      keep_supervisor();
      if (is_stop_requested) {
        pause_for(busy_interval);
        continue;
      }
      if (is_reload_requested.exchange(false)) reload();
      const auto next_probe = guard_.poll(sync_.own_file());
      const bool is_busy = sync_.poll();
      keep_metrics();
      if (!is_reload_requested) pause_for(next_probe.value_or(is_busy ? busy_interval : idle_interval));
    }
    stop_metrics();
    // Until a resource manager has run, the list is that of a killed process, whose addresses are gone.
    const auto left = guard_.has_released() ? supervisor::left_here(root_) : "";
    if (!left.empty()) log::write(Level::error, msg::supervisor::resources_not_stopped(left));
    remove_run_directory(root_);
    if (is_stop_requested) return left.empty() ? exit_ok : exit_failed;
    log::write(Level::error, msg::run::daemons_stopped());
    return exit_failed;
  }

 private:
  /// Also reaps the orphans of a container. Returns false when the daemons have stopped.
  bool reap_children() {
    int status = 0;
    for (pid_t pid = 0; (pid = ::waitpid(-1, &status, WNOHANG)) > 0;) {
      if (pid == metrics_pid_) metrics_pid_ = 0;
      if (pid != supervisor_pid) continue;
      supervisor_pid = 0;
      if (WIFEXITED(status) && WEXITSTATUS(status) == exit_ok) return false;
    }
    return !is_stop_requested || supervisor_pid != 0 || supervisor::any_daemon(supervisor::what_runs(root_));
  }

  void keep_supervisor() {
    if (supervisor_pid == 0 && Clock::now() >= supervisor_due_) {
      supervisor_due_ = Clock::now() + idle_interval;
      io::Program program{.path = io::installation().tool,
                          .name = "relevo",
                          .arguments = {"cluster", "supervise", "--attached", "--root", root_.prefix},
                          .environment = {{"RELEVO_SHORT_LIFETIMES", "1"}}};
      const bool is_stopping = is_stop_requested;
      if (is_stopping) program.arguments.emplace_back("--stop");
      supervisor_pid = start_child(program);
      // The signal handler did not know the pid yet.
      if (is_stop_requested && !is_stopping) on_signal(SIGTERM);
    }
  }

  void keep_metrics() {
    const auto& file = sync_.current();
    if (file && file->metrics != metrics_address_) {
      stop_metrics();
      metrics_address_ = file->metrics;
      metrics_due_ = {};
    }
    if (metrics_pid_ != 0 || metrics_address_ == "off" || Clock::now() < metrics_due_) return;
    metrics_due_ = Clock::now() + restart_interval;
    metrics_pid_ = start_child({.path = io::installation().daemons + "/relevo-metrics",
                                .arguments = {"--root", root_.prefix, "--listen", metrics_address_}});
  }

  void stop_metrics() {
    if (metrics_pid_ == 0) return;
    ::kill(metrics_pid_, SIGKILL);
    (void)io::wait_for_exit(std::exchange(metrics_pid_, 0));
  }

  void reload() {
    auto input = read_input(path_);
    const auto checked = input.and_then([this](const Input& next) -> Status {
      if (is_other_key(root_, next.key)) return fail(msg::run::key_changed(next.file.key_file));
      return check_local_node(next.file)
          .and_then([&] { return supervisor::check_config(root_); })
          .and_then([&](const auto& current) { return run_file::check_transition(current, next.file); });
    });
    if (!checked) return log::write(Level::error, msg::run::reload_refused(checked.error().reason));
    log::write(Level::notice, msg::run::reloaded(path_));
    sync_.propose(std::move(input->file));
  }

  io::Root root_;
  std::string path_, metrics_address_ = "off";
  FileSync sync_;
  StartGuard guard_;
  pid_t metrics_pid_ = 0;
  Clock::time_point supervisor_due_{}, metrics_due_{};
};

io::Root state_directory(const Arguments& args) {
  const auto chosen = io::find_root(args.value("state-dir")).prefix;
  std::error_code ignored;
  return {chosen.empty() ? default_state_directory : std::filesystem::absolute(chosen, ignored).string()};
}

int run_in_foreground(const Arguments& args) {
  const auto path = args.value("config");
  if (path.empty()) return print_usage_error(msg::run::config_required());
  if (args.has("check")) {
    const auto checked = read_input(path);
    if (const auto unusable = checked ? run_file::unusable_settings(checked->file) : std::vector<UserMessage>();
        !unusable.empty())
      return print_error({join_messages(unusable, "\n"), ErrorKind::invalid});
    if (checked) print_line(msg::run::file_valid(path).text());
    return checked ? exit_ok : print_error(checked.error());
  }
  handle_signals();
  auto read = read_input(path);
  const auto root = state_directory(args);
  if (const auto local = read ? check_local_node(read->file) : Status(); !local) {
    // A node that the file no longer names was removed, and must not start with its stored configuration.
    if (!lists_stored_node(root, read->file)) return print_error(local.error());
    read = pass(local.error());
  }
  // A node that restarts with a bad file must still return to the cluster.
  if (!read && !has_stored_configuration(root)) return print_error(read.error());
  const auto input = read ? std::optional(*read) : std::nullopt;
  const auto lock = check_capabilities().and_then([&] { return lock_state_directory(root); });
  if (!lock) return print_error(lock.error());
  ::umask(022);
  ::dup2(STDOUT_FILENO, STDERR_FILENO);
  (void)log::init({.name = "relevo-run", .logfile = {}});
  if (!read) log::write(Level::error, msg::run::start_with_stored(read.error().reason));
  // The supervisor of a killed command stops its daemons first.
  while (supervisor::live_supervisor(root) && !is_stop_requested) pause_for(busy_interval);
  if (is_stop_requested) return exit_ok;
  if (const auto prepared = prepare_node(root, input); !prepared) return print_error(prepared.error());
  return Foreground(root, path, input ? std::optional(input->file) : std::nullopt).run();
}

}  // namespace

Command command() {
  return {"run", "Hold the virtual IPs of one YAML file in the foreground, as in a container", run_in_foreground,
          Usage("--config FILE [--state-dir DIR] [--check]", 0, 0,
                "Hold virtual IPs in the foreground, without systemd or a join step. Every host needs the same file "
                "and key.\n"
                "SIGHUP loads a changed file, and SIGTERM hands the addresses over.\n\n"
                "Examples:\n"
                "  relevo run --config /etc/relevo/run.yaml",
                {{"--config FILE", "Read the nodes, addresses and health checks from this YAML file"},
                 {"--state-dir DIR", "Keep the state in DIR (default: RELEVO_ROOT, or /var/lib/relevo-run)"},
                 {"--check", "Check the file and its key, and exit"}})};
}

}  // namespace relevo::cli::run

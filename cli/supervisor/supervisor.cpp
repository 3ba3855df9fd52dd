// The supervisor's loop: one poll over signals, deadlines in between. It knows programs, not clusters.
#include "cli/supervisor/supervisor.hpp"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <sys/file.h>
#include <sys/prctl.h>
#include <sys/signalfd.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>

#include "cli/supervisor/notify_socket.hpp"
#include "cli/support/exit_codes.hpp"
#include "cli/support/options.hpp"
#include "cli/support/output.hpp"
#include "common/io/fd.hpp"
#include "common/io/file.hpp"
#include "common/io/heartbeat_timeout.hpp"
#include "common/io/installation.hpp"
#include "common/io/program.hpp"
#include "common/message/codes/general.hpp"
#include "common/message/codes/supervisor.hpp"

namespace relevo::cli::supervisor {
namespace {

using Clock = std::chrono::steady_clock;

/// As often as daemons give signs.
constexpr std::chrono::milliseconds look_interval = std::chrono::milliseconds(longest_silence) / 4;

UserMessage how_it_ended(int status) {
  if (WIFSIGNALED(status)) return msg::supervisor::exit_by_signal(WTERMSIG(status));
  return msg::supervisor::exit_with_code(WEXITSTATUS(status));
}

/// The resource manager exits with this code after its node was fenced.
constexpr int resmgrd_fenced_exit_code = 5;
/// The exit code that is recorded for a daemon that cannot be executed. Shells use the same code.
constexpr int exec_failed_exit_code = 127;

/// Ends that no other process of the same kind would mend. The resource manager's 4: it did all it could, and something
/// still runs.
bool is_final(std::size_t daemon, int exit_code) { return exit_code == 0 || (daemon == resmgrd && exit_code == 4); }

class Supervisor {
 public:
  Supervisor(io::Root root, bool stop, bool is_attached)
      : root_(std::move(root)), stop_at_once_(stop), is_attached_(is_attached) {}

  int run() {
    block_signals();
    if (auto listening = NotifySocket::listen(supervisor_socket(root_)))
      notices_ = std::move(*listening);
    else
      print_warning(msg::supervisor::hang_detection_unavailable(listening.error().reason));
    take_over();
    if (stop_at_once_ || running_.stopping) stop_all();
    while (true) {
      start_what_is_due();
      if (stopping_ && !any_alive() && !slots_[resmgrd].wanted) break;
      keep_stand_in();
      save();
      wait_for_event();
      look_for_the_dead();
      look_for_the_hanging();
      if (stopping_) advance_stop();
    }
    end_stand_in();  // first: else it would find the file and take over
    for (const auto& file : {supervisor_file(root_), supervisor_socket(root_)}) ::unlink(file.c_str());
    return exit_ok;
  }

 private:
  struct Slot {
    Clock::time_point started{};
    Clock::time_point due{};  ///< when to start it, while it is not running
    bool wanted = true;
    bool leaves = false;  ///< announced its shutdown, so it is not restarted
    bool killed = false;  ///< because it hung
    io::Fd end;           ///< readable on exit; set only for a daemon from an earlier supervisor
    std::optional<io::HeartbeatTimeout> silence;  ///< runs from the first heartbeat
  };

  void block_signals() {
    sigset_t mask;
    sigemptyset(&mask);
    for (const int signal : {SIGTERM, SIGINT, SIGHUP, SIGUSR1, SIGCHLD}) sigaddset(&mask, signal);
    sigprocmask(SIG_BLOCK, &mask, nullptr);
    signals_.reset(::signalfd(-1, &mask, SFD_CLOEXEC | SFD_NONBLOCK));
  }

  /// What an earlier supervisor left running is looked after from now on: nothing is started beside it.
  void take_over() {
    const auto before = read_running(root_).value_or(Running{});
    running_ = what_runs(root_);
    running_.supervisor = identify(::getpid()).value_or(ProcessId{});
    for (std::size_t i = 0; i < slots_.size(); ++i) {
      auto& record = running_.daemons[i];
      const auto pid = record.process.pid;
      if (pid == 0) {
        if (before.daemons[i].process.pid != 0) record.last_end = msg::supervisor::exit_unsupervised();
        continue;
      }
      slots_[i].end.reset(static_cast<int>(::syscall(SYS_pidfd_open, pid, 0)));
      slots_[i].started = Clock::now();
      if (record.speaks) slots_[i].silence.emplace(patience(record.hangs), look_interval);
      print_warning(msg::supervisor::daemon_adopted(daemon_names[i], pid));
    }
  }

  [[nodiscard]] bool alive(std::size_t i) const { return running_.daemons[i].process.pid != 0; }
  [[nodiscard]] bool any_alive() const { return alive(membershipd) || alive(resmgrd); }

  /// The resource manager is started once the membership daemon had a moment to open its socket.
  [[nodiscard]] bool may_start(std::size_t i) const {
    return i == membershipd || !slots_[membershipd].wanted || io::file_exists(root_.membership_socket()) ||
           Clock::now() > slots_[membershipd].started + std::chrono::seconds(1);
  }

  void start_what_is_due() {
    for (std::size_t i = 0; i < slots_.size(); ++i)
      if (slots_[i].wanted && !alive(i) && Clock::now() >= slots_[i].due && may_start(i)) start(i);
  }

  void start(std::size_t i) {
    const auto log = is_attached_ ? io::Fd() : open_log(log_file(root_, i));
    const auto pid = start_daemon(i, log.valid() ? log.get() : io::inherited_descriptor);
    auto& slot = slots_[i];
    slot.started = Clock::now();
    slot.leaves = slot.killed = false;
    if (!pid && pid.error().kind == ErrorKind::try_again) {
      slot.due = slot.started + std::chrono::seconds(1);
      return;
    }
    auto& record = running_.daemons[i];
    if (!record.last_end.empty()) ++record.restarts;
    record.speaks = false;
    if (pid) {
      record.process = identify(*pid).value_or(ProcessId{*pid, 0});
      return;
    }
    // A program that cannot be executed counts as a daemon that exited. `relevo cluster start` then quotes its log.
    const auto line = fmt::format("Error: {}\n", pid.error().message);
    static_cast<void>(!::write(log.valid() ? log.get() : STDERR_FILENO, line.data(), line.size()));
    on_death(i, msg::supervisor::exit_with_code(exec_failed_exit_code), false);
  }

  /// Starts a daemon with `output` as its standard output and standard error.
  [[nodiscard]] Result<pid_t> start_daemon(std::size_t i, int output) const {
    io::Program program{
        .path = io::installation().daemons + "/" + daemon_names[i],
        .name = daemon_names[i],
        .environment = {{"NOTIFY_SOCKET", supervisor_socket(root_)},
                        {"WATCHDOG_USEC", std::to_string(std::chrono::microseconds(longest_silence).count())}}};
    if (!root_.prefix.empty()) program.arguments = {"--root", root_.prefix};
    return io::start_program(program, {.descriptors = {io::inherited_descriptor, output, output},
                                       .group = io::ProcessGroup::new_group,
                                       .signals = io::SignalState::unblocked});
  }

  /// A second process waits for this one's lock. The kernel gives it free however this one ends, and the file says
  /// whether that was in order.
  void keep_stand_in() {
    if (is_attached_ || stand_in_ != 0 || Clock::now() < stand_in_due_) return;
    stand_in_due_ = Clock::now() + std::chrono::seconds(5);
    const io::Program program{.path = io::installation().tool,
                              .name = "relevo",
                              .arguments = {"cluster", "supervise", "--stand-in", "--root", root_.prefix}};
    const io::ProcessSetup setup{.group = io::ProcessGroup::new_session, .signals = io::SignalState::unblocked};
    stand_in_ = io::start_program(program, setup).value_or(0);
  }

  void end_stand_in() {
    if (stand_in_ == 0) return;
    ::kill(stand_in_, SIGKILL);
    while (::waitpid(stand_in_, nullptr, 0) < 0 && errno == EINTR) continue;
  }

  void wait_for_event() {
    std::array<pollfd, 4> ready{{{signals_.get(), POLLIN, 0},
                                 {is_calm() ? -1 : notices_.fd(), POLLIN, 0},
                                 {slots_[0].end.get(), POLLIN, 0},
                                 {slots_[1].end.get(), POLLIN, 0}}};
    ::poll(ready.data(), ready.size(), static_cast<int>(time_to_next().count()));
    while (const auto notice = notices_.next()) on_notice(*notice);
    signalfd_siginfo info{};
    while (::read(signals_.get(), &info, sizeof info) == static_cast<ssize_t>(sizeof info))
      on_signal(static_cast<int>(info.ssi_signo));
  }

  /// Nothing but signs of life is to come: those can wait for the next look.
  [[nodiscard]] bool is_calm() const {
    return !stopping_ &&
           std::all_of(slots_.begin(), slots_.end(), [](const Slot& slot) { return slot.silence.has_value(); });
  }

  [[nodiscard]] std::chrono::milliseconds time_to_next() const {
    auto next = look_interval;
    for (std::size_t i = 0; i < slots_.size(); ++i) {
      if (!slots_[i].wanted || alive(i)) continue;
      const auto left = std::chrono::ceil<std::chrono::milliseconds>(slots_[i].due - Clock::now());
      const std::chrono::milliseconds shortest(may_start(i) ? 0 : 5);
      next = std::min(std::max(left, shortest), next);
    }
    return next;
  }

  void on_notice(const NotifyMessage& notice) {
    for (std::size_t i = 0; i < slots_.size(); ++i) {
      if (notice.pid == 0 || running_.daemons[i].process.pid != notice.pid) continue;
      auto& slot = slots_[i];
      if (notice.has_line("STOPPING=1")) slot.leaves = true;
      running_.daemons[i].speaks = true;
      if (!slot.silence) slot.silence.emplace(patience(running_.daemons[i].hangs), look_interval);
      slot.silence->on_heartbeat();
      // It was started only to look after what its predecessor left.
      if (stopping_ && i == resmgrd && std::exchange(slot.wanted, false)) begin_stop(i);
    }
  }

  void on_signal(int signal) {
    if (signal == SIGHUP) {
      for (const auto& daemon : running_.daemons) send_signal(daemon.process, SIGHUP);
    } else if (signal == SIGUSR1) {
      if (!stopping_) stop_resmgr();
    } else if (signal != SIGCHLD) {
      stop_all();
    }
  }

  /// `running_.stopping` is set only if the membership daemon must stop too. advance_stop() stops it last.
  void stop_all() {
    running_.stopping = true;
    if (!stopping_) stop_resmgr();
  }

  void stop_resmgr() {
    stopping_ = true;
    for (auto& slot : slots_) slot.wanted = false;
    if (!alive(resmgrd) && !running_.daemons[resmgrd].last_end.empty()) return stop_leftovers();
    begin_stop(alive(resmgrd) || !running_.stopping ? resmgrd : membershipd);
  }

  /// What a resource manager ran that did not end in order may still run, and nobody would know: another one looks and
  /// stops it.
  void stop_leftovers() {
    if (stops_left_-- <= 0) return;
    slots_[resmgrd].wanted = true;
    slots_[resmgrd].due = Clock::now();
    stopping_now_ = resmgrd;
    stop_limit_ = Clock::now() + start_limit;
  }

  /// A new resource manager would rejoin the cluster and unfence the node, so none is started, not even for leftovers.
  /// advance_stop() then stops the membership daemon.
  void stop_after_fence() {
    print_warning(msg::supervisor::node_fenced());
    stopping_ = running_.stopping = true;
    for (auto& slot : slots_) slot.wanted = false;
    on_death(resmgrd, msg::supervisor::exit_after_fencing(), true);
  }

  void look_for_the_dead() {
    for (std::size_t i = 0; i < slots_.size(); ++i) {
      if (!alive(i)) continue;
      const auto process = running_.daemons[i].process;
      int status = 0;
      const auto got = ::waitpid(process.pid, &status, WNOHANG);
      if (got == process.pid && i == resmgrd && WIFEXITED(status) && WEXITSTATUS(status) == resmgrd_fenced_exit_code)
        stop_after_fence();
      else if (got == process.pid)
        on_death(i, how_it_ended(status), WIFEXITED(status) && is_final(i, WEXITSTATUS(status)));
      else if (got < 0 && !is_alive(process))  // no child of this supervisor: how it ended is not told
        on_death(i, msg::supervisor::exit_status_unknown(), slots_[i].leaves);
    }
    if (stand_in_ != 0 && ::waitpid(stand_in_, nullptr, WNOHANG) != 0) stand_in_ = 0;
  }

  void on_death(std::size_t i, const UserMessage& how, bool is_wanted) {
    auto& record = running_.daemons[i];
    auto& slot = slots_[i];
    record.process = {};
    record.last_end = slot.killed ? msg::supervisor::exit_after_hang() : how;
    slot.silence.reset();
    slot.end.reset();
    const auto now = Clock::now();
    if (stopping_) {
      if (i == resmgrd && !is_wanted) stop_leftovers();
      return;
    }
    // It ends well only when somebody wants it: `corosync-cfgtool -H` here, or `-k` at another node.
    if (i == membershipd && is_wanted) return stop_all();
    record.quick_deaths = now - slot.started < quick_death ? record.quick_deaths + 1 : 0;
    if (!slot.killed && now - slot.started > calm) record.hangs = 0;
    slot.due = now + restart_delay(record.quick_deaths);
    print_warning(msg::supervisor::daemon_restarting(daemon_names[i], record.last_end));
  }

  void look_for_the_hanging() {
    const Instant now(std::chrono::duration_cast<Duration>(Clock::now().time_since_epoch()));
    for (std::size_t i = 0; i < slots_.size(); ++i) {
      auto& slot = slots_[i];
      if (!slot.silence || !slot.silence->has_expired(now)) continue;
      print_warning(msg::supervisor::daemon_hung(daemon_names[i], running_.daemons[i].process.pid));
      kill(i);
    }
  }

  void kill(std::size_t i) {
    slots_[i].killed = true;
    slots_[i].silence.reset();
    ++running_.daemons[i].hangs;
    send_signal(running_.daemons[i].process, SIGKILL);
  }

  void begin_stop(std::size_t i) {
    stopping_now_ = i;
    stop_limit_ = Clock::now() + (i == resmgrd ? std::chrono::seconds(resmgr_stop_limit) : membership_stop_limit);
    send_signal(running_.daemons[i].process, SIGTERM);
  }

  /// First the resource manager, which hands its resources over while the ring still stands; then the membership.
  void advance_stop() {
    const bool late = Clock::now() > stop_limit_;
    if (late && !alive(resmgrd)) slots_[resmgrd].wanted = false;
    if (running_.stopping && stopping_now_ == resmgrd && !alive(resmgrd) && !slots_[resmgrd].wanted &&
        alive(membershipd))
      return begin_stop(membershipd);
    if (!late || !alive(stopping_now_) || slots_[stopping_now_].killed) return;
    print_warning(msg::supervisor::daemon_stop_timed_out(daemon_names[stopping_now_]));
    stops_left_ = 0;
    kill(stopping_now_);
  }

  void save() {
    if (running_ == saved_) return;
    if (auto written = write_running(root_, running_); !written) print_warning(written.error().reason);
    saved_ = running_;
  }

  io::Root root_;
  bool stop_at_once_;
  bool is_attached_;  ///< the parent process takes the output, and restarts a supervisor that has died
  Running running_, saved_;
  std::array<Slot, 2> slots_{};
  NotifySocket notices_;
  io::Fd signals_;
  pid_t stand_in_ = 0;
  Clock::time_point stand_in_due_{};
  bool stopping_ = false;
  std::size_t stopping_now_ = resmgrd;
  Clock::time_point stop_limit_{};
  int stops_left_ = 3;  ///< resource managers that are started to end what one before them left
};

int supervise(const Arguments& args) {
  const bool stand_in = args.has("stand-in");
  const auto root = io::find_root(args.value("root"));
  ::prctl(PR_SET_NAME, stand_in ? "relevo-standin" : "relevo-super");
  ::umask(022);
  for (const auto& folder : {root.run_dir(), root.log_dir()})
    if (auto made = io::make_directories(folder, 0755); !made) return print_error(made.error());
  const io::Fd lock(::open(supervisor_lock(root).c_str(), O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600));
  if (!lock.valid()) return print_error(Error(msg::general::context(supervisor_lock(root), io::errno_text(errno))));
  if (::flock(lock.get(), stand_in ? LOCK_EX : LOCK_EX | LOCK_NB) != 0)
    return print_error({msg::supervisor::already_running(), ErrorKind::exists});
  if (stand_in && !io::file_exists(supervisor_file(root))) return exit_ok;  // it ended in order
  ::prctl(PR_SET_NAME, "relevo-super");
  if (args.has("attached")) ::prctl(PR_SET_PDEATHSIG, SIGTERM);
  return Supervisor(root, args.has("stop"), args.has("attached")).run();
}

}  // namespace

std::chrono::milliseconds restart_delay(std::uint32_t quick_deaths) {
  const auto doublings = std::min(quick_deaths > 0 ? quick_deaths - 1 : 0U, 7U);
  return std::min(std::chrono::milliseconds(50U << doublings), std::chrono::milliseconds(5000));
}

std::chrono::seconds patience(std::uint32_t hangs) { return longest_silence * (1 << std::min(hangs, 4U)); }

Command supervise_command() {
  return Command("supervise", "", supervise,
                 Usage("[--root DIR]", 0, 0, "Run the cluster daemons of this node, and restart them if they fail.",
                       {root_option,
                        {"--stand-in", "Wait, and supervise the daemons if the running supervisor process fails"},
                        {"--attached", "Write no log files, and stop the daemons when the parent process exits"},
                        {"--stop", "Stop cluster daemons that are running without a supervisor process"}}));
}

}  // namespace relevo::cli::supervisor

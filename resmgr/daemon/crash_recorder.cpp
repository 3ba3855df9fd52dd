// The signal handlers that record a crash, and the CPU timer that detects a step that hangs.
#include "resmgr/daemon/crash_recorder.hpp"

#include <fcntl.h>
#include <sysexits.h>
#include <unistd.h>

#include <array>
#include <atomic>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <ctime>
#include <exception>
#include <string_view>
#include <type_traits>

#include "common/io/fd.hpp"
#include "common/log/log.hpp"
#include "common/message/codes/resmgrd.hpp"
#include "resmgr/daemon/crash_count.hpp"

namespace relevo::resmgr {
namespace {

using Clock = std::chrono::steady_clock;

static_assert(std::is_trivially_copyable_v<CrashCount>);

constexpr std::array crash_signals{SIGSEGV, SIGBUS, SIGILL, SIGFPE, SIGABRT};
/// The timer counts the processor time of the main thread. It is silent while the process is idle, stopped or starved.
constexpr int tick_signal = SIGVTALRM;
constexpr long tick_nanoseconds = 100'000'000;
/// A step counts as a hang after 2 s, if it has used about 0.5 s of processor time. No watchdog kills it earlier.
constexpr int ticks_until_hang = 5;
constexpr auto time_until_hang = std::chrono::seconds(2);
/// The process exits without waiting for the watchdog, which may take 10 s or more. By then its addresses would have
/// expired, and the other nodes would have declared it lost.
constexpr auto time_until_exit = std::chrono::seconds(3);
/// An overloaded machine stretches an ordinary step, so only one that has used 2.5 s of processor time ends the
/// process.
constexpr int ticks_until_exit = 25;
constexpr int outside_step = -1;

/// Everything that the signal handlers use.
struct Recorder {
  io::Fd file;
  const controller::Controller* controller = nullptr;
  CrashCount earlier;  ///< the crashes of earlier processes
  std::atomic<int> step_ticks = outside_step;
  std::atomic<Clock::time_point> step_start;
  std::atomic<bool> is_hang_recorded = false;
  std::optional<timer_t> timer;
  std::array<struct sigaction, crash_signals.size()> former_actions{};
  std::array<char, 64U << 10U> stack{};  ///< for the handler of a stack overflow
};
Recorder recorder;  // NOLINT(cppcoreguidelines-avoid-non-const-global-variables): signal handlers take no context

void store(const CrashCount& count) {
  [[maybe_unused]] const auto written = ::pwrite(recorder.file.get(), &count, sizeof count, 0);
}

void record(std::int32_t cause) {
  if (recorder.controller == nullptr) return;
  const auto now = std::chrono::duration_cast<std::chrono::seconds>(Clock::now().time_since_epoch());
  store(recorder.earlier.after_crash(recorder.controller->configuration_version(), cause, now.count()));
}

void restore_crash_actions() {
  for (std::size_t i = 0; i < crash_signals.size(); ++i)
    ::sigaction(crash_signals[i], &recorder.former_actions[i], nullptr);
}

void on_crash_signal(int signal) {
  record(signal);
  // The process still dies of the signal, and leaves its core dump.
  restore_crash_actions();
  (void)::raise(signal);
}

/// The watchdog ends a hang with SIGKILL, which cannot be caught. So a long step is recorded as a crash in advance, and
/// the record is withdrawn if the step ends.
void on_tick(int /*signal*/) {
  if (recorder.step_ticks == outside_step) return;
  const int saved_errno = errno;
  const int ticks = ++recorder.step_ticks;
  const auto elapsed = Clock::now() - recorder.step_start.load();
  const bool hangs = ticks >= ticks_until_hang && elapsed >= time_until_hang;
  if (hangs && !recorder.is_hang_recorded.exchange(true)) record(CrashCount::hang);
  if (ticks >= ticks_until_exit && elapsed >= time_until_exit) {
    constexpr std::string_view message = "fatal: the resource manager is stuck in a computation after 3 s; exiting\n";
    [[maybe_unused]] const auto written = ::write(STDERR_FILENO, message.data(), message.size());
    ::_exit(EX_SOFTWARE);
  }
  errno = saved_errno;
}

void handle(int signal, void (*handler)(int), struct sigaction* former) {
  struct sigaction action{};
  action.sa_handler = handler;
  action.sa_flags = SA_ONSTACK | SA_RESTART;
  sigfillset(&action.sa_mask);
  ::sigaction(signal, &action, former);
}

void start_timer() {
  sigevent event{};
  event.sigev_notify = SIGEV_SIGNAL;
  event.sigev_signo = tick_signal;
  timer_t timer{};
  if (::timer_create(CLOCK_THREAD_CPUTIME_ID, &event, &timer) != 0)
    return log::write(Level::warning, msg::resmgrd::crash_timer_failed(io::errno_text(errno)));
  recorder.timer = timer;
  const itimerspec period{{0, tick_nanoseconds}, {0, tick_nanoseconds}};
  ::timer_settime(timer, 0, &period, nullptr);
}

}  // namespace

CrashRecorder::CrashRecorder(const std::string& path, const controller::Controller& controller) {
  recorder.file.reset(::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600));
  if (!recorder.file.valid()) log::write(Level::error, msg::resmgrd::crash_file_failed(path, io::errno_text(errno)));
  if (::pread(recorder.file.get(), &recorder.earlier, sizeof recorder.earlier, 0) != sizeof recorder.earlier)
    reset_count();
  recorder.controller = &controller;
  stack_t stack{};
  stack.ss_sp = recorder.stack.data();
  stack.ss_size = recorder.stack.size();
  // A sanitizer may have installed a stack already, which it frees when the thread ends.
  if (stack_t current{}; ::sigaltstack(nullptr, &current) != 0 || (current.ss_flags & SS_DISABLE) != 0)
    ::sigaltstack(&stack, nullptr);
  for (std::size_t i = 0; i < crash_signals.size(); ++i)
    handle(crash_signals[i], on_crash_signal, &recorder.former_actions[i]);
  handle(tick_signal, on_tick, nullptr);
  start_timer();
}

CrashRecorder::~CrashRecorder() {
  if (const auto timer = std::exchange(recorder.timer, std::nullopt)) ::timer_delete(*timer);
  restore_crash_actions();
  recorder.controller = nullptr;
  recorder.file.reset();
}

std::optional<controller::CrashLoop> CrashRecorder::crash_loop() const { return recorder.earlier.crash_loop(); }

void CrashRecorder::reset_count() {
  recorder.earlier = {};
  store(recorder.earlier);
}

CrashRecorder::Step::Step() {
  recorder.step_start = Clock::now();
  recorder.step_ticks = 0;
}

CrashRecorder::Step::~Step() {
  recorder.step_ticks = outside_step;
  const bool was_recorded = recorder.is_hang_recorded.exchange(false);
  if (std::uncaught_exceptions() > 0)
    record(CrashCount::exception);
  else if (was_recorded)
    store(recorder.earlier);
}

}  // namespace relevo::resmgr

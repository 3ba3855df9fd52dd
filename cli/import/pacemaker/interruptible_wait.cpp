// The polling loop of a migration. The signal handler only sets a flag, which the loop checks.
#include "cli/import/pacemaker/interruptible_wait.hpp"

#include <csignal>

#include "cli/support/output.hpp"
#include "cli/support/process.hpp"
#include "common/message/codes/migrate.hpp"

namespace relevo::cli::migrate {
namespace {

constexpr std::chrono::milliseconds wait_poll_interval{200};
constexpr std::chrono::seconds progress_delay{3};
volatile std::sig_atomic_t was_interrupted = 0;

void set_signal_handlers(std::initializer_list<int> signals, void (*handler)(int)) {
  for (const int signal : signals) std::signal(signal, handler);
}

}  // namespace

InterruptibleWait::InterruptibleWait() {
  was_interrupted = 0;
  set_signal_handlers({SIGINT, SIGTERM, SIGHUP}, [](int) { was_interrupted = 1; });
}

InterruptibleWait::~InterruptibleWait() { set_signal_handlers({SIGINT, SIGTERM, SIGHUP, SIGPIPE}, SIG_DFL); }

void InterruptibleWait::ignore_hangup() { set_signal_handlers({SIGHUP, SIGPIPE}, SIG_IGN); }

Status InterruptibleWait::wait(std::chrono::seconds limit, const std::function<Result<UserMessage>()>& missing) {
  const auto begin = std::chrono::steady_clock::now();
  UserMessage last_printed;
  while (true) {
    const auto now = missing();
    if (!now) return pass(now.error());
    if (now->empty()) return {};
    if (was_interrupted != 0) return fail(msg::migrate::wait_interrupted(*now));
    const auto time = std::chrono::steady_clock::now() - begin;
    if (time > limit) return fail(ErrorKind::timeout, msg::migrate::wait_timed_out(limit.count(), *now));
    if (time > progress_delay && *now != last_printed) say("Waiting: {}", *now);
    if (time > progress_delay) last_printed = *now;
    pause_for(wait_poll_interval);
  }
}

}  // namespace relevo::cli::migrate

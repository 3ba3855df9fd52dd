// The polling loop of a migration. The signal handler only sets a flag, which the loop checks.
#include "cli/migrate/patience.hpp"

#include <csignal>

#include "cli/support/output.hpp"
#include "cli/support/process.hpp"

namespace relevo::cli::migrate {
namespace {

constexpr std::chrono::milliseconds a_moment{200};
constexpr std::chrono::seconds a_while{3};
volatile std::sig_atomic_t was_interrupted = 0;

void note_signals(std::initializer_list<int> signals, void (*handler)(int)) {
  for (const int signal : signals) std::signal(signal, handler);
}

}  // namespace

Patience::Patience() {
  was_interrupted = 0;
  note_signals({SIGINT, SIGTERM, SIGHUP}, [](int) { was_interrupted = 1; });
}

Patience::~Patience() { note_signals({SIGINT, SIGTERM, SIGHUP, SIGPIPE}, SIG_DFL); }

void Patience::outlive_terminal() { note_signals({SIGHUP, SIGPIPE}, SIG_IGN); }

Status Patience::wait(std::chrono::seconds limit, const std::function<Result<std::string>()>& missing) {
  const auto begin = std::chrono::steady_clock::now();
  std::string told;
  while (true) {
    const auto now = missing();
    if (!now) return pass(now.error());
    if (now->empty()) return {};
    if (was_interrupted != 0) return fail("interrupted, still waiting: {}", *now);
    const auto time = std::chrono::steady_clock::now() - begin;
    if (time > limit) return fail(ErrorKind::timeout, "given up after {} s: {}", limit.count(), *now);
    if (time > a_while && *now != told) print_line("Waiting: " + *now);
    if (time > a_while) told = *now;
    pause_for(a_moment);
  }
}

}  // namespace relevo::cli::migrate

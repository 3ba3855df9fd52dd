// Installs and removes the signal handlers.
#include "cli/support/deferred_signals.hpp"

#include "cli/support/interrupt.hpp"

namespace relevo::cli {
namespace {

volatile std::sig_atomic_t deferred_signal = 0;

extern "C" void record_deferred_signal(int number) {
  deferred_signal = number;
  print_interrupt_notice();
}

}  // namespace

DeferredSignals::DeferredSignals(const UserMessage& notice) {
  deferred_signal = 0;
  set_interrupt_notice(notice);
  for (std::size_t i = 0; i < numbers.size(); ++i) {
    ::sigaction(numbers[i], nullptr, &previous_[i]);
    // A shell starts a background job with SIGINT ignored.
    if (previous_[i].sa_handler == SIG_IGN) continue;
    struct sigaction action{};
    action.sa_handler = numbers[i] == SIGINT || numbers[i] == SIGTERM ? record_deferred_signal : SIG_IGN;
    action.sa_flags = static_cast<int>(SA_RESETHAND | SA_RESTART);
    ::sigaction(numbers[i], &action, nullptr);
  }
}

DeferredSignals::~DeferredSignals() {
  for (std::size_t i = 0; i < numbers.size(); ++i) ::sigaction(numbers[i], &previous_[i], nullptr);
}

int DeferredSignals::received() { return deferred_signal; }

void DeferredSignals::raise_received() {
  if (deferred_signal != 0) (void)std::raise(deferred_signal);
}

}  // namespace relevo::cli

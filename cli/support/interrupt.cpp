// The signal handlers. They must be async-signal-safe, so they only write a prepared message and record the signal.
#include "cli/support/interrupt.hpp"

#include <unistd.h>

#include <array>
#include <csignal>
#include <cstring>

namespace relevo::cli {
namespace {

/// The rendered message. It is an array because the handler may run after static strings have been destroyed.
std::array<char, 512> interrupt_text{};

volatile std::sig_atomic_t deferred_signal = 0;
bool is_deferring = false;

void set_interrupt_notice(const UserMessage& message) {
  const auto text = message.empty() ? std::string() : "\n" + message.text() + "\n";
  interrupt_text[text.copy(interrupt_text.data(), interrupt_text.size() - 1)] = '\0';
}

extern "C" void record_deferred_signal(int number) {
  deferred_signal = number;
  (void)!::write(STDERR_FILENO, interrupt_text.data(), std::strlen(interrupt_text.data()));
}

extern "C" void print_and_reraise(int number) {
  record_deferred_signal(number);
  ::signal(number, SIG_DFL);
  ::raise(number);
}

}  // namespace

void print_on_interrupt(const UserMessage& message) {
  if (is_deferring) return;
  set_interrupt_notice(message);
  ::signal(SIGINT, print_and_reraise);
}

DeferredSignals::DeferredSignals(const UserMessage& notice) {
  deferred_signal = 0;
  is_deferring = true;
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
  is_deferring = false;
  for (std::size_t i = 0; i < numbers.size(); ++i) ::sigaction(numbers[i], &previous_[i], nullptr);
}

int DeferredSignals::received() { return deferred_signal; }

void DeferredSignals::raise_received() {
  if (deferred_signal != 0) (void)std::raise(deferred_signal);
}

}  // namespace relevo::cli

// The SIGINT handler. It must be async-signal-safe, so it only writes the message and raises the signal again.
#include "cli/support/interrupt.hpp"

#include <unistd.h>

#include <array>
#include <csignal>
#include <cstring>

namespace relevo::cli {
namespace {

/// The rendered message. It is an array because the handler may run after static strings have been destroyed.
std::array<char, 512> interrupt_text{};

extern "C" void print_and_reraise(int number) {
  print_interrupt_notice();
  ::signal(number, SIG_DFL);
  ::raise(number);
}

}  // namespace

void set_interrupt_notice(const UserMessage& message) {
  const auto text = message.empty() ? std::string() : "\n" + message.text() + "\n";
  interrupt_text[text.copy(interrupt_text.data(), interrupt_text.size() - 1)] = '\0';
}

void print_interrupt_notice() {
  (void)!::write(STDERR_FILENO, interrupt_text.data(), std::strlen(interrupt_text.data()));
}

void print_on_interrupt(const UserMessage& message) {
  set_interrupt_notice(message);
  ::signal(SIGINT, print_and_reraise);
}

}  // namespace relevo::cli

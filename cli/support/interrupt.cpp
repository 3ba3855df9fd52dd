// The SIGINT handler. It must be async-signal-safe, so it only writes the message and raises the signal again.
#include "cli/support/interrupt.hpp"

#include <unistd.h>

#include <csignal>
#include <cstring>

namespace relevo::cli {
namespace {

const char* interrupt_message = "";

extern "C" void print_and_reraise(int number) {
  (void)!::write(STDERR_FILENO, interrupt_message, std::strlen(interrupt_message));
  ::signal(number, SIG_DFL);
  ::raise(number);
}

}  // namespace

void print_on_interrupt(const char* text) {
  interrupt_message = text;
  ::signal(SIGINT, print_and_reraise);
}

}  // namespace relevo::cli

// Signal handlers that only set a flag, which the lab commands poll.
#include "cli/lab/interrupt.hpp"

#include <signal.h>

namespace relevo::cli::lab {
namespace {

volatile sig_atomic_t interrupt_received = 0;

void on_interrupt_signal(int) { interrupt_received = 1; }

}  // namespace

void defer_interrupts() {
  struct sigaction action{};
  action.sa_handler = on_interrupt_signal;
  for (const int signal : {SIGINT, SIGTERM, SIGHUP}) ::sigaction(signal, &action, nullptr);
}

bool interrupted() { return interrupt_received != 0; }

}  // namespace relevo::cli::lab

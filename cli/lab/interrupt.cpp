// Signal handlers that only set a flag, which the lab commands poll.
#include "cli/lab/interrupt.hpp"

#include <signal.h>

namespace relevo::cli::lab {
namespace {

volatile sig_atomic_t asked_to_end = 0;

void on_end(int) { asked_to_end = 1; }

}  // namespace

void note_interrupts() {
  struct sigaction action{};
  action.sa_handler = on_end;
  for (const int signal : {SIGINT, SIGTERM, SIGHUP}) ::sigaction(signal, &action, nullptr);
}

bool interrupted() { return asked_to_end != 0; }

}  // namespace relevo::cli::lab

// The SIGINT handler. It must be async-signal-safe, so it only writes the message and raises the signal again.
#include "cli/support/interrupt.hpp"

#include <unistd.h>

#include <csignal>
#include <cstring>

namespace relevo::cli {
namespace {

const char* words_at_the_end = "";

extern "C" void end_with_words(int number) {
  (void)!::write(STDERR_FILENO, words_at_the_end, std::strlen(words_at_the_end));
  ::signal(number, SIG_DFL);
  ::raise(number);
}

}  // namespace

void tell_when_interrupted(const char* text) {
  words_at_the_end = text;
  ::signal(SIGINT, end_with_words);
}

}  // namespace relevo::cli

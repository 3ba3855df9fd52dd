// Turns the echo of the terminal off while a secret is typed.
#include "cli/support/prompt.hpp"

#include <fmt/format.h>
#include <termios.h>
#include <unistd.h>

#include <cstdio>

namespace relevo::cli {

std::string prompt_line(const char* prompt, bool is_secret) {
  fmt::print(stderr, "{}", prompt);
  termios before{};
  const bool echo_disabled = is_secret && ::tcgetattr(STDIN_FILENO, &before) == 0;
  if (echo_disabled) {
    auto quiet = before;
    quiet.c_lflag &= ~static_cast<tcflag_t>(ECHO);
    ::tcsetattr(STDIN_FILENO, TCSAFLUSH, &quiet);
  }
  std::string out;
  for (int c = std::getchar(); c != EOF && c != '\n'; c = std::getchar()) out += static_cast<char>(c);
  if (echo_disabled) {
    ::tcsetattr(STDIN_FILENO, TCSAFLUSH, &before);
    fmt::print(stderr, "\n");
  }
  return out;
}

}  // namespace relevo::cli

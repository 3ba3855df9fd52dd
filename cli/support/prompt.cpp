// Turns the echo of the terminal off while a secret is typed.
#include "cli/support/prompt.hpp"

#include <termios.h>
#include <unistd.h>

#include <csignal>
#include <cstdio>

#include <fmt/format.h>

namespace relevo::cli {
namespace {

termios settings_before_prompt{};

void restore_echo_and_reraise(int number) {
  ::tcsetattr(STDIN_FILENO, TCSAFLUSH, &settings_before_prompt);
  std::signal(number, SIG_DFL);
  std::raise(number);
}

std::string read_answer(const char* prompt) {
  fmt::print(stderr, "{}", prompt);
  std::string line;
  for (int c = std::getchar(); c != EOF && c != '\n'; c = std::getchar()) line += static_cast<char>(c);
  return line;
}

}  // namespace

std::string prompt_line(const char* prompt, bool is_secret) {
  if (!is_secret || ::tcgetattr(STDIN_FILENO, &settings_before_prompt) != 0) return read_answer(prompt);
  const auto previous_handler = std::signal(SIGINT, restore_echo_and_reraise);
  auto quiet = settings_before_prompt;
  quiet.c_lflag &= ~static_cast<tcflag_t>(ECHO);
  ::tcsetattr(STDIN_FILENO, TCSAFLUSH, &quiet);
  auto line = read_answer(prompt);
  ::tcsetattr(STDIN_FILENO, TCSAFLUSH, &settings_before_prompt);
  std::signal(SIGINT, previous_handler);
  fmt::print(stderr, "\n");
  return line;
}

}  // namespace relevo::cli

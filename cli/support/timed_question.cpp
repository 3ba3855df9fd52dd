// Reads the terminal without the buffer of stdio, so that input for a later command stays where it is.
#include "cli/support/timed_question.hpp"

#include <poll.h>
#include <unistd.h>

#include <array>
#include <cstdio>
#include <optional>
#include <string>

#include "cli/support/interrupt.hpp"
#include "common/base/text.hpp"

namespace relevo::cli {
namespace {

bool wait_for_input(std::chrono::milliseconds limit) {
  pollfd input{STDIN_FILENO, POLLIN, 0};
  return ::poll(&input, 1, static_cast<int>(limit.count())) > 0;
}

bool can_ask_user() {
  if (::isatty(STDIN_FILENO) != 1 || ::isatty(STDOUT_FILENO) != 1) return false;
  // Reading from the terminal would suspend a background job with SIGTTIN.
  const auto foreground = ::tcgetpgrp(STDIN_FILENO);
  return (foreground <= 0 || foreground == ::getpgrp()) && !wait_for_input(std::chrono::milliseconds(0));
}

void print_at_once(std::string_view text) {
  (void)std::fwrite(text.data(), 1, text.size(), stdout);
  (void)std::fflush(stdout);
}

/// Returns the next line, or nothing after the deadline, a signal or the end of the input.
std::optional<std::string> read_answer(std::chrono::steady_clock::time_point deadline) {
  constexpr std::chrono::milliseconds signal_check_interval(200);
  while (DeferredSignals::received() == 0 && std::chrono::steady_clock::now() < deadline) {
    if (!wait_for_input(signal_check_interval)) continue;
    std::array<char, 256> line{};
    const auto size = ::read(STDIN_FILENO, line.data(), line.size());
    if (size <= 0) break;
    return to_lower(trim({line.data(), static_cast<std::size_t>(size)}));
  }
  return std::nullopt;
}

}  // namespace

bool may_continue(std::string_view question, std::chrono::milliseconds limit) {
  const auto deadline = std::chrono::steady_clock::now() + limit;
  for (bool asks = can_ask_user(); asks;) {
    print_at_once(question);
    const auto answer = read_answer(deadline);
    if (!answer) print_at_once("\n");
    if (answer == "n" || answer == "no") return false;
    asks = answer && !answer->empty() && answer != "y" && answer != "yes";
  }
  return DeferredSignals::received() == 0;
}

}  // namespace relevo::cli

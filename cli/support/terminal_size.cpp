// Reads the environment and asks the kernel. A serial console and a new pseudo-terminal report the size 0.
#include "cli/support/terminal_size.hpp"

#include <sys/ioctl.h>
#include <unistd.h>

#include <cstdlib>

#include "common/base/text.hpp"

namespace relevo::cli {
namespace {

std::optional<std::size_t> terminal_dimension(const char* variable, unsigned short winsize::* dimension) {
  const char* const text = std::getenv(variable);
  if (const auto given = parse_uint(text == nullptr ? "" : text); given && *given > 0) return given;
  winsize size{};
  if (::ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) != 0 || size.*dimension == 0) return std::nullopt;
  return size.*dimension;
}

}  // namespace

std::optional<std::size_t> terminal_columns() { return terminal_dimension("COLUMNS", &winsize::ws_col); }

std::optional<std::size_t> terminal_rows() { return terminal_dimension("LINES", &winsize::ws_row); }

}  // namespace relevo::cli

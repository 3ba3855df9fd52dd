// Connects the line editor to the terminal: sets the terminal mode, reads keys and redraws the line.
#include "cli/crm/prompt.hpp"

#include <sys/ioctl.h>
#include <termios.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>

#include <fmt/format.h>

#include "cli/crm/line.hpp"
#include "common/base/text.hpp"

namespace relevo::cli::crm {
namespace {

/// Disables line buffering, echo and signal keys on the terminal for the lifetime of this object.
class SingleKeys {
 public:
  SingleKeys() {
    if (::tcgetattr(STDIN_FILENO, &former_) != 0) return;
    auto keys = former_;
    keys.c_lflag &= ~static_cast<tcflag_t>(ICANON | ECHO | ISIG | IEXTEN);
    keys.c_cc[VMIN] = 1;
    keys.c_cc[VTIME] = 0;
    changed_ = ::tcsetattr(STDIN_FILENO, TCSADRAIN, &keys) == 0;
  }
  ~SingleKeys() {
    if (changed_) ::tcsetattr(STDIN_FILENO, TCSADRAIN, &former_);
  }
  SingleKeys(const SingleKeys&) = delete;
  SingleKeys& operator=(const SingleKeys&) = delete;

 private:
  termios former_{};
  bool changed_ = false;
};

std::optional<char> read_key() {
  for (;;) {
    char byte = 0;
    const auto length = ::read(STDIN_FILENO, &byte, 1);
    if (length == 1) return byte;
    if (length == 0 || errno != EINTR) return std::nullopt;
  }
}

std::size_t columns() {
  winsize size{};
  return ::ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0 && size.ws_col > 0 ? size.ws_col : 80;
}

void draw(const std::string& prompt, const Line& line) {
  const auto room = columns();
  const auto seen = line.window(room > prompt.size() + 1 ? room - prompt.size() - 1 : 1);
  fmt::print("\r{}{}\x1b[K\r\x1b[{}C", prompt, seen.text, prompt.size() + seen.cursor);
  std::fflush(stdout);
}

}  // namespace

std::optional<std::string> Prompt::read(const std::string& prompt) {
  const SingleKeys keys;
  Line line(before_);
  for (;;) {
    draw(prompt, line);
    const auto key = read_key();
    const auto wish = key ? line.take(*key) : Line::Wish::end;
    if (wish == Line::Wish::complete) {
      const auto choices = line.complete(complete_(line.up_to_cursor()));
      if (!choices.empty()) fmt::print("\n{}\n", join(choices, "  "));
    } else if (wish != Line::Wish::nothing) {
      fmt::print("\n");
      if (wish == Line::Wish::end) return std::nullopt;
      if (wish == Line::Wish::drop) return std::string();
      if (!line.text().empty() && (before_.empty() || before_.back() != line.text())) before_.push_back(line.text());
      return line.text();
    }
  }
}

}  // namespace relevo::cli::crm

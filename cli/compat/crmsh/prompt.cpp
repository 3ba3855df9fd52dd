// Connects the line editor to the terminal: sets the terminal mode, reads keys and redraws the line.
#include "cli/compat/crmsh/prompt.hpp"

#include <sys/ioctl.h>
#include <termios.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>

#include <fmt/format.h>

#include "cli/compat/crmsh/line_editor.hpp"
#include "common/base/text.hpp"

namespace relevo::cli::crmsh {
namespace {

/// Disables line buffering, echo and signal keys on the terminal for the lifetime of this object.
class RawTerminalMode {
 public:
  RawTerminalMode() {
    if (::tcgetattr(STDIN_FILENO, &saved_) != 0) return;
    auto raw_mode = saved_;
    raw_mode.c_lflag &= ~static_cast<tcflag_t>(ICANON | ECHO | ISIG | IEXTEN);
    raw_mode.c_cc[VMIN] = 1;
    raw_mode.c_cc[VTIME] = 0;
    changed_ = ::tcsetattr(STDIN_FILENO, TCSADRAIN, &raw_mode) == 0;
  }
  ~RawTerminalMode() {
    if (changed_) ::tcsetattr(STDIN_FILENO, TCSADRAIN, &saved_);
  }
  RawTerminalMode(const RawTerminalMode&) = delete;
  RawTerminalMode& operator=(const RawTerminalMode&) = delete;

 private:
  termios saved_{};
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

void draw(const std::string& prompt, const LineEditor& line) {
  const auto width = columns();
  const auto visible = line.window(width > prompt.size() + 1 ? width - prompt.size() - 1 : 1);
  fmt::print("\r{}{}\x1b[K\r\x1b[{}C", prompt, visible.text, prompt.size() + visible.cursor);
  std::fflush(stdout);
}

}  // namespace

std::optional<std::string> Prompt::read(const std::string& prompt) {
  const RawTerminalMode raw_mode;
  LineEditor line(history_);
  for (;;) {
    draw(prompt, line);
    const auto key = read_key();
    const auto action = key ? line.feed(*key) : LineEditor::KeyAction::eof;
    if (action == LineEditor::KeyAction::complete) {
      const auto choices = line.complete(complete_(line.up_to_cursor()));
      if (!choices.empty()) fmt::print("\n{}\n", join(choices, "  "));
    } else if (action != LineEditor::KeyAction::none) {
      fmt::print("\n");
      if (action == LineEditor::KeyAction::eof) return std::nullopt;
      if (action == LineEditor::KeyAction::cancel) return std::string();
      if (!line.text().empty() && (history_.empty() || history_.back() != line.text())) history_.push_back(line.text());
      return line.text();
    }
  }
}

}  // namespace relevo::cli::crmsh

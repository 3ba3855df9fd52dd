// Implements the key bindings, history navigation, completion and horizontal scrolling of the line editor.
#include "cli/compat/crmsh/line_editor.hpp"

#include <algorithm>

namespace relevo::cli::crmsh {
namespace {

constexpr char escape = '\x1b';
/// Returns the byte that the terminal sends for Ctrl and a letter.
constexpr char ctrl(char letter) { return static_cast<char>(letter & 0x1f); }
/// Returns whether this is a UTF-8 continuation byte.
bool is_continuation_byte(char byte) { return (static_cast<unsigned char>(byte) & 0xc0U) == 0x80U; }

}  // namespace

LineEditor::KeyAction LineEditor::feed(char byte) {
  if (!escape_.empty() || byte == escape) {
    if (handle_escape(byte)) escape_.clear();
    return KeyAction::none;
  }
  if (static_cast<unsigned char>(byte) < ' ' || byte == '\x7f') return handle_control(byte);
  insert(std::string(1, byte));
  return KeyAction::none;
}

LineEditor::KeyAction LineEditor::handle_control(char byte) {
  switch (byte) {
    case '\r':
    case '\n':
      return KeyAction::enter;
    case '\t':
      return KeyAction::complete;
    case ctrl('c'):
      return KeyAction::cancel;
    case ctrl('d'):
      if (text_.empty()) return KeyAction::eof;
      erase(cursor_, right());
      break;
    case '\x7f':
    case ctrl('h'):
      erase(left(), cursor_);
      break;
    case ctrl('a'):
      cursor_ = 0;
      break;
    case ctrl('e'):
      cursor_ = text_.size();
      break;
    case ctrl('b'):
      cursor_ = left();
      break;
    case ctrl('f'):
      cursor_ = right();
      break;
    case ctrl('k'):
      erase(cursor_, text_.size());
      break;
    case ctrl('u'):
      erase(0, cursor_);
      break;
    case ctrl('w'): {
      const auto last = cursor_ == 0 ? std::string::npos : text_.find_last_not_of(' ', cursor_ - 1);
      const auto space = last == std::string::npos ? last : text_.rfind(' ', last);
      erase(space == std::string::npos ? 0 : space + 1, cursor_);
      break;
    }
    case ctrl('p'):
      show_history_entry(history_index_ - 1);
      break;
    case ctrl('n'):
      show_history_entry(history_index_ + 1);
      break;
    default:
      break;
  }
  return KeyAction::none;
}

bool LineEditor::handle_escape(char byte) {
  escape_ += byte;
  // A sequence is ESC, then '[' or 'O', optional parameters, and a final byte. ESC with any other byte is ignored.
  if (escape_.size() == 1) return false;
  if (escape_.size() == 2) return byte != '[' && byte != 'O';
  if (byte < '@' || byte > '~') return false;  // a parameter byte
  const auto number = escape_.substr(2, escape_.size() - 3);
  // The keys are Up, Down, Right, Left, Home, End and Delete. Terminals differ in their codes for Home and End.
  if (byte == 'A') show_history_entry(history_index_ - 1);
  if (byte == 'B') show_history_entry(history_index_ + 1);
  if (byte == 'C') cursor_ = right();
  if (byte == 'D') cursor_ = left();
  if (byte == 'H' || (byte == '~' && (number == "1" || number == "7"))) cursor_ = 0;
  if (byte == 'F' || (byte == '~' && (number == "4" || number == "8"))) cursor_ = text_.size();
  if (byte == '~' && number == "3") erase(cursor_, right());
  return true;
}

void LineEditor::show_history_entry(std::size_t index) {
  if (index > history_.size()) return;  // also catches the unsigned wraparound before the first entry
  if (history_index_ == history_.size()) new_line_ = text_;
  history_index_ = index;
  text_ = index == history_.size() ? new_line_ : history_[index];
  cursor_ = text_.size();
}

std::vector<std::string> LineEditor::complete(std::vector<std::string> candidates) {
  const auto space = cursor_ == 0 ? std::string::npos : text_.rfind(' ', cursor_ - 1);
  const auto begin = space == std::string::npos ? 0 : space + 1;
  const auto typed = text_.substr(begin, cursor_ - begin);
  std::erase_if(candidates, [&](const auto& word) { return !word.starts_with(typed); });
  std::sort(candidates.begin(), candidates.end());
  candidates.erase(std::unique(candidates.begin(), candidates.end()), candidates.end());
  if (candidates.empty()) return {};
  // In a sorted list, the common prefix of the first and the last entry is common to all entries.
  const auto &first = candidates.front(), &last = candidates.back();
  const auto end = std::mismatch(first.begin(), first.end(), last.begin(), last.end()).first;
  auto more = std::string(first.begin(), end).substr(typed.size());
  // Add no space after `name=` or `ocf:`, because the word continues.
  if (candidates.size() == 1 && !first.ends_with('=') && !first.ends_with(':')) more += ' ';
  insert(more);
  return more.empty() ? candidates : std::vector<std::string>{};
}

LineEditor::Window LineEditor::window(std::size_t width) const {
  Window visible;
  std::size_t from = 0;
  for (std::size_t i = 0; i < cursor_; ++i) {
    if (is_continuation_byte(text_[i])) continue;
    if (++visible.cursor < width) continue;
    do ++from;
    while (is_continuation_byte(text_[from]));
    --visible.cursor;
  }
  std::size_t shown = 0, to = from;
  while (to < text_.size() && (is_continuation_byte(text_[to]) || shown++ < width)) ++to;
  visible.text = text_.substr(from, to - from);
  return visible;
}

void LineEditor::insert(const std::string& text) {
  text_.insert(cursor_, text);
  cursor_ += text.size();
}

void LineEditor::erase(std::size_t from, std::size_t to) {
  text_.erase(from, to - from);
  cursor_ = from;
}

std::size_t LineEditor::left() const {
  auto at = cursor_;
  while (at > 0) {
    --at;
    if (!is_continuation_byte(text_[at])) break;
  }
  return at;
}

std::size_t LineEditor::right() const {
  auto at = cursor_;
  while (at < text_.size()) {
    ++at;
    if (!is_continuation_byte(text_[at])) break;
  }
  return at;
}

}  // namespace relevo::cli::crmsh

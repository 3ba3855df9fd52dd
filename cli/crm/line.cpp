// Implements the key bindings, history navigation, completion and horizontal scrolling of the line editor.
#include "cli/crm/line.hpp"

#include <algorithm>

namespace relevo::cli::crm {
namespace {

constexpr char escape = '\x1b';
/// Returns the byte that the terminal sends for Ctrl and a letter.
constexpr char ctrl(char letter) { return static_cast<char>(letter & 0x1f); }
/// Returns whether this is a UTF-8 continuation byte.
bool goes_on(char byte) { return (static_cast<unsigned char>(byte) & 0xc0U) == 0x80U; }

}  // namespace

Line::Wish Line::take(char byte) {
  if (!escape_.empty() || byte == escape) {
    if (sequence(byte)) escape_.clear();
    return Wish::nothing;
  }
  if (static_cast<unsigned char>(byte) < ' ' || byte == '\x7f') return control(byte);
  insert(std::string(1, byte));
  return Wish::nothing;
}

Line::Wish Line::control(char byte) {
  switch (byte) {
    case '\r':
    case '\n':
      return Wish::enter;
    case '\t':
      return Wish::complete;
    case ctrl('c'):
      return Wish::drop;
    case ctrl('d'):
      if (text_.empty()) return Wish::end;
      erase(at_, right());
      break;
    case '\x7f':
    case ctrl('h'):
      erase(left(), at_);
      break;
    case ctrl('a'):
      at_ = 0;
      break;
    case ctrl('e'):
      at_ = text_.size();
      break;
    case ctrl('b'):
      at_ = left();
      break;
    case ctrl('f'):
      at_ = right();
      break;
    case ctrl('k'):
      erase(at_, text_.size());
      break;
    case ctrl('u'):
      erase(0, at_);
      break;
    case ctrl('w'): {
      const auto last = at_ == 0 ? std::string::npos : text_.find_last_not_of(' ', at_ - 1);
      const auto space = last == std::string::npos ? last : text_.rfind(' ', last);
      erase(space == std::string::npos ? 0 : space + 1, at_);
      break;
    }
    case ctrl('p'):
      choose(chosen_ - 1);
      break;
    case ctrl('n'):
      choose(chosen_ + 1);
      break;
    default:
      break;
  }
  return Wish::nothing;
}

bool Line::sequence(char byte) {
  escape_ += byte;
  // A sequence is ESC, then '[' or 'O', optional parameters, and a final byte. ESC with any other byte is ignored.
  if (escape_.size() == 1) return false;
  if (escape_.size() == 2) return byte != '[' && byte != 'O';
  if (byte < '@' || byte > '~') return false;  // a parameter byte
  const auto number = escape_.substr(2, escape_.size() - 3);
  // The keys are Up, Down, Right, Left, Home, End and Delete. Terminals differ in their codes for Home and End.
  if (byte == 'A') choose(chosen_ - 1);
  if (byte == 'B') choose(chosen_ + 1);
  if (byte == 'C') at_ = right();
  if (byte == 'D') at_ = left();
  if (byte == 'H' || (byte == '~' && (number == "1" || number == "7"))) at_ = 0;
  if (byte == 'F' || (byte == '~' && (number == "4" || number == "8"))) at_ = text_.size();
  if (byte == '~' && number == "3") erase(at_, right());
  return true;
}

void Line::choose(std::size_t which) {
  if (which > before_.size()) return;  // also catches the unsigned wraparound before the first entry
  if (chosen_ == before_.size()) new_line_ = text_;
  chosen_ = which;
  text_ = which == before_.size() ? new_line_ : before_[which];
  at_ = text_.size();
}

std::vector<std::string> Line::complete(std::vector<std::string> candidates) {
  const auto space = at_ == 0 ? std::string::npos : text_.rfind(' ', at_ - 1);
  const auto begin = space == std::string::npos ? 0 : space + 1;
  const auto typed = text_.substr(begin, at_ - begin);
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

Line::Window Line::window(std::size_t width) const {
  Window seen;
  std::size_t from = 0;
  for (std::size_t i = 0; i < at_; ++i) {
    if (goes_on(text_[i])) continue;
    if (++seen.cursor < width) continue;
    do ++from;
    while (goes_on(text_[from]));
    --seen.cursor;
  }
  std::size_t shown = 0, to = from;
  while (to < text_.size() && (goes_on(text_[to]) || shown++ < width)) ++to;
  seen.text = text_.substr(from, to - from);
  return seen;
}

void Line::insert(const std::string& text) {
  text_.insert(at_, text);
  at_ += text.size();
}

void Line::erase(std::size_t from, std::size_t to) {
  text_.erase(from, to - from);
  at_ = from;
}

std::size_t Line::left() const {
  auto at = at_;
  while (at > 0) {
    --at;
    if (!goes_on(text_[at])) break;
  }
  return at;
}

std::size_t Line::right() const {
  auto at = at_;
  while (at < text_.size()) {
    ++at;
    if (!goes_on(text_[at])) break;
  }
  return at;
}

}  // namespace relevo::cli::crm

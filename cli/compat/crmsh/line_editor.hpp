// A line editor with cursor movement, history and completion. It performs no I/O: the caller supplies the input bytes.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace relevo::cli::crmsh {

/// The state of one line of UTF-8 input. It supports the arrow keys and the common Emacs control keys.
class LineEditor {
 public:
  /// The action that a key requests from the caller: none, Enter, Tab, cancel (Ctrl-C) or end of input (Ctrl-D).
  enum class KeyAction : std::uint8_t { none, enter, complete, cancel, eof };

  /// `history` is the history, oldest line first. It must outlive this object.
  explicit LineEditor(const std::vector<std::string>& history) : history_(history), history_index_(history.size()) {}

  /// Processes one byte of terminal input.
  KeyAction feed(char byte);
  /// Extends the word at the cursor to the longest common prefix of the matching candidates, which are whole words.
  /// Returns the matching candidates if nothing was inserted, and otherwise an empty list.
  std::vector<std::string> complete(std::vector<std::string> candidates);

  [[nodiscard]] const std::string& text() const { return text_; }
  [[nodiscard]] std::string up_to_cursor() const { return text_.substr(0, cursor_); }
  /// The visible part of the line. `cursor` is the number of visible characters before the cursor.
  struct Window {
    std::string text;
    std::size_t cursor = 0;
  };
  /// Returns at most `width` characters, scrolled so that the cursor is visible.
  [[nodiscard]] Window window(std::size_t width) const;

 private:
  KeyAction handle_control(char byte);
  /// Processes one byte of an escape sequence, such as an arrow key. Returns true when the sequence is complete.
  bool handle_escape(char byte);
  /// Shows the history entry with this index.
  void show_history_entry(std::size_t index);
  void insert(const std::string& text);
  void erase(std::size_t from, std::size_t to);
  /// Returns the byte offset one character to the left of the cursor. right() is the counterpart.
  [[nodiscard]] std::size_t left() const;
  [[nodiscard]] std::size_t right() const;

  const std::vector<std::string>& history_;
  std::size_t history_index_;  ///< the index in `history_`; history_.size() means the new line
  std::string new_line_;       ///< the new line, saved while a history entry is shown
  std::string text_;
  std::size_t cursor_ = 0;  ///< the cursor, as a byte offset at a character boundary
  std::string escape_;      ///< the bytes of an incomplete escape sequence
};

}  // namespace relevo::cli::crmsh

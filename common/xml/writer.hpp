// Writes elements straight to text, in the form of print(): for documents that nobody needs as a tree.
#pragma once

#include <array>
#include <charconv>
#include <concepts>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace relevo::xml {

/// Attributes as they are written, kept for elements that have them in common. Names are written as they are.
class AttributeText {
 public:
  void add(std::string_view name, std::string_view value);
  void clear() { text_.clear(); }
  [[nodiscard]] bool empty() const { return text_.empty(); }
  [[nodiscard]] std::string_view text() const { return text_; }

 private:
  std::string text_;
};

/// Elements are opened and closed like brackets; attributes come before the first child. Names are the caller's words and
/// are written as they are, values are escaped.
class Writer {
 public:
  using Sink = std::function<void(std::string_view)>;

  Writer() : Writer(Sink{}) {}
  /// What is written goes to `sink`, a piece at a time and in order; nothing is kept for take().
  explicit Writer(Sink sink);

  /// `name` must stay until the element is closed.
  void open(std::string_view name);
  void attribute(std::string_view name, std::string_view value);
  void attribute(std::string_view name, std::integral auto value) {
    std::array<char, 24> digits;
    const auto end = std::to_chars(digits.data(), digits.data() + digits.size(), value).ptr;
    attribute(name, std::string_view(digits.data(), static_cast<std::size_t>(end - digits.data())));
  }
  void attributes(const AttributeText& kept) { put(kept.text()); }
  /// Ends the start tag, so that close() writes a separate end tag even if the element has no children.
  void end_start_tag();
  void close();
  /// What was written, or nothing when a sink has got it: it has all of it then. All elements must be closed.
  [[nodiscard]] std::string take();

 private:
  struct Open {
    std::string_view name;
    bool has_children = false;
  };
  /// Where that many characters can be written at once; used_until() tells how many were. nullptr: more than the buffer holds.
  [[nodiscard]] char* room_for(std::size_t length);
  void used_until(const char* end) { used_ = static_cast<std::size_t>(end - buffer_.get()); }
  void put(std::string_view text);
  void hand_over(std::string_view text);
  void empty_buffer();

  Sink sink_;
  std::string kept_;
  std::unique_ptr<char[]> buffer_;
  std::size_t used_ = 0;
  std::vector<Open> open_;
};

}  // namespace relevo::xml

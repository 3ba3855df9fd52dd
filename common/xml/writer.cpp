// See writer.hpp. Text is gathered in a buffer of its own: most pieces are short, and a string takes longer to grow by each.
#include "common/xml/writer.hpp"

#include <algorithm>
#include <array>
#include <cstring>
#include <utility>

#include "common/base/assert.hpp"
#include "common/xml/tree.hpp"

namespace relevo::xml {
namespace {

constexpr std::size_t room = 64U << 10;

constexpr std::array<bool, 256> make_special() {
  std::array<bool, 256> special{};
  for (const char c : std::string_view("&<>\"\n\t\r")) special[static_cast<unsigned char>(c)] = true;
  return special;
}

/// Copies what needs no escaping; whether that was all. There must be room.
bool copy_plain(std::string_view value, char* to) {
  static constexpr auto special = make_special();
  for (const char c : value) {
    if (special[static_cast<unsigned char>(c)]) return false;
    *to++ = c;
  }
  return true;
}

char* append(char* at, std::string_view text) { return std::copy(text.begin(), text.end(), at); }

}  // namespace

void AttributeText::add(std::string_view name, std::string_view value) {
  text_.append(1, ' ').append(name).append("=\"");
  append_escaped(text_, value);
  text_.append(1, '"');
}

Writer::Writer(Sink sink) : sink_(std::move(sink)), buffer_(std::make_unique<char[]>(room)) {}

void Writer::hand_over(std::string_view text) {
  if (sink_) {
    sink_(text);
  } else {
    kept_.append(text);
  }
}

void Writer::empty_buffer() {
  if (used_ > 0) hand_over({buffer_.get(), used_});
  used_ = 0;
}

char* Writer::room_for(std::size_t length) {
  if (length > room - used_) empty_buffer();
  return length > room ? nullptr : buffer_.get() + used_;
}

void Writer::put(std::string_view text) {
  char* const at = room_for(text.size());
  if (at == nullptr) return hand_over(text);
  std::memcpy(at, text.data(), text.size());
  used_ += text.size();
}

void Writer::open(std::string_view name) {
  const std::size_t indent = 2 * open_.size();
  char* at = room_for(indent + name.size() + 3);
  RELEVO_ASSERT(at != nullptr);  // names and depth are the program's
  if (!open_.empty() && !open_.back().has_children) {
    open_.back().has_children = true;
    at = append(at, ">\n");
  }
  at = std::fill_n(at, indent, ' ');
  *at++ = '<';
  used_until(append(at, name));
  open_.push_back({name});
}

void Writer::attribute(std::string_view name, std::string_view value) {
  RELEVO_ASSERT(!open_.empty() && !open_.back().has_children);
  if (char* at = room_for(name.size() + value.size() + 4)) {
    *at++ = ' ';
    at = append(at, name);
    at = append(at, "=\"");
    if (copy_plain(value, at)) {
      at[value.size()] = '"';
      return used_until(at + value.size() + 1);
    }
  }
  AttributeText odd;
  odd.add(name, value);
  put(odd.text());
}

void Writer::end_start_tag() {
  RELEVO_ASSERT(!open_.empty());
  if (!std::exchange(open_.back().has_children, true)) put(">\n");
}

void Writer::close() {
  RELEVO_ASSERT(!open_.empty());
  const Open element = open_.back();
  open_.pop_back();
  if (!element.has_children) return put("/>\n");
  const std::size_t indent = 2 * open_.size();
  char* at = room_for(indent + element.name.size() + 4);
  RELEVO_ASSERT(at != nullptr);
  at = std::fill_n(at, indent, ' ');
  at = append(at, "</");
  at = append(at, element.name);
  used_until(append(at, ">\n"));
}

std::string Writer::take() {
  empty_buffer();
  return std::move(kept_);
}

}  // namespace relevo::xml

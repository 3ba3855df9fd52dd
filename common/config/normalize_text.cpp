// Converts UTF-16 to UTF-8, and replaces invisible characters and foreign line endings.
#include "common/config/normalize_text.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>

#include "common/message/codes/config.hpp"

namespace relevo::config {
namespace {

/// Appends a code point as UTF-8.
void append_utf8(char32_t c, std::string& out) {
  const auto tail = [&](int shift) { out += static_cast<char>(0x80 | ((c >> shift) & 0x3f)); };
  if (c < 0x80) {
    out += static_cast<char>(c);
  } else if (c < 0x800) {
    out += static_cast<char>(0xc0 | (c >> 6));
    tail(0);
  } else if (c < 0x10000) {
    out += static_cast<char>(0xe0 | (c >> 12));
    tail(6), tail(0);
  } else {
    out += static_cast<char>(0xf0 | (c >> 18));
    tail(12), tail(6), tail(0);
  }
}

enum class Order { little, big };

/// Detects UTF-16 by its byte order mark, or by the zero bytes in ASCII text such as "totem".
std::optional<Order> utf16_order(std::string_view bytes) {
  if (bytes.size() < 4) return std::nullopt;
  if (bytes.starts_with("\xff\xfe") || (bytes[0] != 0 && bytes[1] == 0 && bytes[2] != 0 && bytes[3] == 0))
    return Order::little;
  if (bytes.starts_with("\xfe\xff") || (bytes[0] == 0 && bytes[1] != 0 && bytes[2] == 0 && bytes[3] != 0))
    return Order::big;
  return std::nullopt;
}

Result<std::string> from_utf16(std::string_view bytes, Order order, std::string_view file) {
  const auto unit = [&](std::size_t i) {
    const auto first = static_cast<std::uint8_t>(bytes[i]), second = static_cast<std::uint8_t>(bytes[i + 1]);
    return static_cast<char32_t>(order == Order::little ? first | second << 8 : first << 8 | second);
  };
  const auto broken = [&] { return fail(ErrorKind::invalid, msg::config::utf16_truncated(file)); };
  if (bytes.size() % 2 != 0) return broken();
  std::string out;
  for (std::size_t i = 0; i < bytes.size(); i += 2) {
    const auto high = unit(i);
    if (high < 0xd800 || high > 0xdfff) {
      append_utf8(high, out);
      continue;
    }
    i += 2;
    if (high > 0xdbff || i >= bytes.size() || unit(i) < 0xdc00 || unit(i) > 0xdfff) return broken();
    append_utf8(0x10000 + ((high - 0xd800) << 10) + (unit(i) - 0xdc00), out);
  }
  return out;
}

/// A character that is invisible or looks like a space, in UTF-8, and its replacement.
struct Replacement {
  std::string_view character;
  char substitute;  ///< 0 removes the character
};
constexpr std::array invisible_characters = {
    Replacement{"\xc2\xa0", ' '},      // no-break space, common in text from web pages and word processors
    Replacement{"\xe2\x80\xaf", ' '},  // narrow no-break space
    Replacement{"\xe3\x80\x80", ' '},  // ideographic space, from East Asian keyboards
    Replacement{"\xe2\x80\x82", ' '},  // en space
    Replacement{"\xe2\x80\x83", ' '},  // em space
    Replacement{"\xe2\x80\x89", ' '},  // thin space
    Replacement{"\xe2\x80\x8b", 0},    // zero-width space
    Replacement{"\xe2\x81\xa0", 0},    // word joiner
    Replacement{"\xef\xbb\xbf", 0},    // byte order mark, at the start or where two files were concatenated
    Replacement{"\xc2\xad", 0},        // soft hyphen
};

/// Returns the entry of `invisible_characters` with which `text` begins, or null.
const Replacement* replacement_at(std::string_view text) {
  const auto* found = std::find_if(invisible_characters.begin(), invisible_characters.end(),
                                   [&](const Replacement& s) { return text.starts_with(s.character); });
  return found == invisible_characters.end() ? nullptr : found;
}

/// Returns whether `c` is a UTF-8 continuation byte.
bool is_continuation_byte(char c) { return (static_cast<std::uint8_t>(c) & 0xc0) == 0x80; }

}  // namespace

Result<std::string> normalize_text(std::string_view bytes, std::string_view file) {
  using namespace std::string_view_literals;
  if (bytes.starts_with("\xff\xfe\0\0"sv) || bytes.starts_with("\0\0\xfe\xff"sv))
    return fail(ErrorKind::invalid, msg::config::utf32_unsupported(file));
  std::string decoded;
  if (const auto order = utf16_order(bytes)) {
    auto text = from_utf16(bytes, *order, file);
    if (!text) return pass(text.error());
    decoded = std::move(*text);
    bytes = decoded;
  }
  std::string out;
  out.reserve(bytes.size());
  for (std::size_t i = 0; i < bytes.size(); ++i) {
    const char c = bytes[i];
    if (c == '\r') {
      // A line may end in CR LF, and with very old editors in CR alone.
      if (i + 1 >= bytes.size() || bytes[i + 1] != '\n') out += '\n';
    } else if (static_cast<std::uint8_t>(c) < 0x80) {
      out += c;
    } else if (const auto* replacement = replacement_at(bytes.substr(i))) {
      if (replacement->substitute != 0) out += replacement->substitute;
      i += replacement->character.size() - 1;
    } else if (c == '\xa0' && (i == 0 || static_cast<std::uint8_t>(bytes[i - 1]) < 0x80)) {
      out += ' ';  // the no-break space in Windows code pages
    } else {
      out += c;
      while (i + 1 < bytes.size() && is_continuation_byte(bytes[i + 1])) out += bytes[++i];
    }
  }
  if (out.ends_with('\x1a')) out.pop_back();  // the DOS end-of-file character
  return out;
}

}  // namespace relevo::config

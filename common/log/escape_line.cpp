// Escapes control and formatting characters. Each has at most three bytes in UTF-8, so no more are decoded.
#include "common/log/escape_line.hpp"

#include <fmt/format.h>

#include <cstdint>

namespace relevo::log {
namespace {

struct DecodedChar {
  std::uint32_t character = 0;
  std::size_t size = 1;  ///< in bytes
};

/// Decodes the two-byte or three-byte character at `at`. Any other byte is returned as a character of size 1.
DecodedChar character_at(std::string_view text, std::size_t at) {
  const auto byte = [&](std::size_t i) {
    return at + i < text.size() ? static_cast<std::uint32_t>(static_cast<unsigned char>(text[at + i])) : 0U;
  };
  const auto first = byte(0);
  if ((first & 0xE0U) == 0xC0U && (byte(1) & 0xC0U) == 0x80U) return {(first & 0x1FU) << 6U | (byte(1) & 0x3FU), 2};
  if ((first & 0xF0U) == 0xE0U && (byte(1) & 0xC0U) == 0x80U && (byte(2) & 0xC0U) == 0x80U)
    return {(first & 0x0FU) << 12U | (byte(1) & 0x3FU) << 6U | (byte(2) & 0x3FU), 3};
  return {first, 1};
}

bool needs_escaping(const DecodedChar& decoded) {
  const auto c = decoded.character;
  if (decoded.size == 1) return (c < 0x20 && c != '\t') || c == 0x7F;
  // C1 controls, bidirectional controls, zero-width characters, line separators and the byte order mark.
  return (c >= 0x80 && c < 0xA0) || c == 0x61C || (c >= 0x200B && c <= 0x200F) || (c >= 0x2028 && c <= 0x202E) ||
         (c >= 0x2060 && c <= 0x2069) || c == 0xFEFF;
}

}  // namespace

std::string escape_log_line(std::string_view text) {
  std::string out;
  out.reserve(text.size());
  for (std::size_t at = 0; at < text.size();) {
    const auto decoded = character_at(text, at);
    if (text[at] == '\n')
      out += ' ';
    else if (needs_escaping(decoded))
      out += fmt::format("<{:02X}>", decoded.character);
    else
      out += text.substr(at, decoded.size);
    at += decoded.size;
  }
  return out;
}

}  // namespace relevo::log

// The result contains no separator of words or fields.
#include "resmgr/takeover/percent_encoding.hpp"

#include <fmt/format.h>

#include <charconv>

namespace relevo::takeover {

std::string percent_encoded(std::string_view field) {
  std::string text;
  for (const char c : field)
    if ((c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '-' && c <= '9') || c == '_')
      text += c;
    else
      text += fmt::format("%{:02X}", static_cast<unsigned char>(c));
  return text;
}

std::optional<std::string> percent_decoded(std::string_view field) {
  std::string text;
  while (!field.empty()) {
    auto byte = static_cast<unsigned char>(field.front());
    const std::size_t size = byte == '%' ? 3 : 1;
    if (size == 3 && (field.size() < size || std::from_chars(&field[1], &field[2] + 1, byte, 16).ptr != &field[2] + 1))
      return std::nullopt;
    text += static_cast<char>(byte);
    field.remove_prefix(size);
  }
  return text;
}

}  // namespace relevo::takeover

// Recognizes ISO-8859-1 and UTF-16, and converts them to UTF-8.
#include "common/xml/encoding.hpp"

#include <algorithm>
#include <array>

#include <pugixml.hpp>

#include "common/base/text.hpp"

namespace relevo::xml {
namespace {

/// Returns the XML declaration at the start of the text, or an empty view.
std::string_view leading_declaration(std::string_view text) {
  const auto end = text.starts_with("<?xml ") ? text.find("?>") : std::string_view::npos;
  return text.substr(0, end == std::string_view::npos ? 0 : end + 2);
}

bool declares_latin1(std::string_view text) {
  auto declaration = to_lower(leading_declaration(text));
  std::ranges::replace(declaration, '"', '\'');
  constexpr std::array names{"'iso-8859-1'", "'iso_8859-1'", "'latin1'", "'latin-1'", "'us-ascii'", "'ascii'"};
  return std::ranges::any_of(names, [&](const char* name) { return declaration.find(name) != std::string::npos; });
}

/// Decodes UTF-16 without its byte order mark. An unpaired surrogate is kept, so that the scanner reports its line.
std::wstring decode_utf16(std::string_view bytes, bool big_endian) {
  std::wstring characters;
  for (std::size_t at = 0; at + 1 < bytes.size(); at += 2) {
    const int first = static_cast<unsigned char>(bytes[at]), second = static_cast<unsigned char>(bytes[at + 1]);
    const int unit = big_endian ? first << 8 | second : second << 8 | first;
    const int previous = characters.empty() ? 0 : static_cast<int>(characters.back());
    if (previous >= 0xd800 && previous < 0xdc00 && unit >= 0xdc00 && unit < 0xe000)
      characters.back() = static_cast<wchar_t>(0x10000 + ((previous - 0xd800) << 10) + (unit - 0xdc00));
    else
      characters.push_back(static_cast<wchar_t>(unit));
  }
  return characters;
}

}  // namespace

std::optional<std::string> converted_to_utf8(std::string_view text) {
  std::wstring characters;
  const bool big_endian = text.starts_with("\xfe\xff");
  if ((big_endian || text.starts_with("\xff\xfe")) && text.size() % 2 == 0)
    characters = decode_utf16(text.substr(2), big_endian);
  else if (declares_latin1(text))
    for (const char byte : text) characters.push_back(static_cast<unsigned char>(byte));
  else
    return std::nullopt;
  auto utf8 = pugi::as_utf8(characters);
  const auto declaration = leading_declaration(utf8);
  utf8.replace(0, declaration.size(), static_cast<std::size_t>(std::ranges::count(declaration, '\n')), '\n');
  return utf8;
}

}  // namespace relevo::xml

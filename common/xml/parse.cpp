// Strict reading of XML; see parse.hpp.
#include "common/xml/parse.hpp"

#include <algorithm>

#include "common/message/codes/general.hpp"
#include "common/xml/encoding.hpp"
#include "common/xml/scanner.hpp"

namespace relevo::xml {

Status check(std::string_view text, const Limits& limits) { return Scanner(text, limits).run(); }

namespace {

template <class Load>
Result<std::unique_ptr<pugi::xml_document>> parse(std::string_view text, const Limits& limits, Load load) {
  if (auto ok = check(text, limits); !ok) return pass(ok.error());
  auto document = std::make_unique<pugi::xml_document>();
  const pugi::xml_parse_result result = load(*document);
  if (!result) {
    const auto at = static_cast<std::size_t>(std::max<std::ptrdiff_t>(result.offset, 0));
    return fail(ErrorKind::invalid, msg::general::line(line_at(text, at), result.description()));
  }
  return document;
}

}  // namespace

Result<std::unique_ptr<pugi::xml_document>> parse(std::string_view text, const Limits& limits) {
  const auto utf8 = text.size() <= limits.max_bytes ? converted_to_utf8(text) : std::nullopt;
  if (utf8) text = *utf8;
  return parse(text, limits, [&](pugi::xml_document& document) {
    return document.load_buffer(text.data(), text.size(), pugi::parse_default, pugi::encoding_utf8);
  });
}

Result<std::unique_ptr<pugi::xml_document>> parse_in_place(std::string& text, const Limits& limits) {
  return parse(text, limits, [&](pugi::xml_document& document) {
    return document.load_buffer_inplace(text.data(), text.size(), pugi::parse_default, pugi::encoding_utf8);
  });
}

std::size_t line_at(std::string_view text, std::size_t offset) {
  const auto head = text.substr(0, std::min(offset, text.size()));
  return static_cast<std::size_t>(std::count(head.begin(), head.end(), '\n')) + 1;
}

std::size_t line_of(std::string_view text, const pugi::xml_node& node) {
  const auto offset = node.offset_debug();
  return offset < 0 ? 0 : line_at(text, static_cast<std::size_t>(offset));
}

}  // namespace relevo::xml

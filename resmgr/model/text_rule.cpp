// Checks the length and the characters of names and values against what the XML parser accepts.
#include "resmgr/model/text_rule.hpp"

#include <algorithm>

#include "common/xml/chars.hpp"

namespace relevo::model {
namespace {

Status check(std::string_view what, std::string_view text, std::size_t longest) {
  if (text.size() > longest)
    return fail(ErrorKind::invalid, "{} has {} bytes, more than the {} allowed", what, text.size(), longest);
  const auto bad = xml::first_bad_character(text);
  if (bad == std::string_view::npos) return {};
  return fail(ErrorKind::invalid, "{} may not hold byte 0x{:02x} (at {}): it is a control character or no UTF-8", what,
              static_cast<unsigned char>(text[bad]), bad);
}

}  // namespace

Status check_name(std::string_view what, std::string_view name) {
  if (name.empty()) return fail(ErrorKind::invalid, "{} is empty", what);
  const auto breaks =
      std::find_if(name.begin(), name.end(), [](char c) { return c == '\n' || c == '\r' || c == '\t' || c == 0x7f; });
  if (breaks != name.end())
    return fail(ErrorKind::invalid, "{} may not hold tabs, line breaks or other control characters", what);
  return check(what, name, longest_name);
}

Status check_value(std::string_view what, std::string_view value) { return check(what, value, longest_value); }

std::string readable(std::string text) {
  std::size_t from = 0;
  for (;;) {
    const auto bad = xml::first_bad_character(std::string_view(text).substr(from));
    if (bad == std::string_view::npos) return text;
    text[from + bad] = '?';
    from += bad + 1;
  }
}

}  // namespace relevo::model

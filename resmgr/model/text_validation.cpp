// Checks the length and the characters of names and values against what the XML parser accepts.
#include "resmgr/model/text_validation.hpp"

#include <algorithm>

#include "common/message/codes/model.hpp"
#include "common/xml/chars.hpp"

namespace relevo::model {
namespace {

Status check(const UserMessage& what, std::string_view text, std::size_t max_bytes) {
  if (text.size() > max_bytes) return fail(ErrorKind::invalid, msg::model::text_too_long(what, text.size(), max_bytes));
  const auto bad = xml::first_bad_character(text);
  if (bad == std::string_view::npos) return {};
  return fail(ErrorKind::invalid,
              msg::model::text_invalid_byte(what, fmt::format("0x{:02x}", static_cast<unsigned char>(text[bad])), bad));
}

}  // namespace

Status check_name(const UserMessage& what, std::string_view name) {
  if (name.empty()) return fail(ErrorKind::invalid, msg::model::text_empty(what));
  const auto control_char =
      std::find_if(name.begin(), name.end(), [](char c) { return c == '\n' || c == '\r' || c == '\t' || c == 0x7f; });
  if (control_char != name.end()) return fail(ErrorKind::invalid, msg::model::text_control_character(what));
  return check(what, name, max_name_bytes);
}

Status check_value(const UserMessage& what, std::string_view value) { return check(what, value, max_value_bytes); }

std::string replace_invalid_bytes(std::string text) {
  std::size_t from = 0;
  for (;;) {
    const auto bad = xml::first_bad_character(std::string_view(text).substr(from));
    if (bad == std::string_view::npos) return text;
    text[from + bad] = '?';
    from += bad + 1;
  }
}

}  // namespace relevo::model

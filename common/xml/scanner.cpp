// The well-formedness scanner; see scanner.hpp. pugixml behind it accepts more than XML does, this accepts less.
#include "common/xml/scanner.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstring>

#include "common/message/codes/general.hpp"
#include "common/message/codes/xml.hpp"

namespace relevo::xml {
namespace {

constexpr auto in_names = [] {
  std::array<bool, 256> is{};
  for (int c = 0; c < 256; ++c) is[static_cast<std::size_t>(c)] = is_name_char(static_cast<char>(c));
  return is;
}();

/// The number of a character reference without its `&` and `;`, as in `#10` or `#x41`.
bool is_valid_reference(std::string_view word) {
  for (const auto* known : {"amp", "lt", "gt", "quot", "apos"})
    if (word == known) return true;
  if (word.size() < 2 || word[0] != '#') return false;
  word.remove_prefix(1);
  const bool hex = word[0] == 'x';
  if (hex) word.remove_prefix(1);
  std::uint32_t value = 0;
  const auto [stop, error] = std::from_chars(word.data(), word.data() + word.size(), value, hex ? 16 : 10);
  return error == std::errc{} && stop == word.data() + word.size() && !word.empty() && is_xml_char(value);
}

}  // namespace

tl::unexpected<Error> Scanner::wrong(std::size_t at, const UserMessage& cause) const {
  return fail(ErrorKind::invalid, msg::general::line(line_at(text_, at), cause));
}

Status Scanner::run() {
  if (text_.size() > limits_.max_bytes)
    return fail(ErrorKind::invalid, msg::xml::too_large(text_.size(), limits_.max_bytes));
  if (const auto bad = first_bad_character(text_); bad != std::string_view::npos)
    return wrong(bad, msg::xml::invalid_byte(fmt::format("0x{:02x}", static_cast<std::uint8_t>(text_[bad]))));
  skip("\xef\xbb\xbf");
  if (auto ok = declaration(); !ok) return ok;
  while (pos_ < text_.size())
    if (auto ok = text_[pos_] == '<' ? markup() : text(); !ok) return ok;
  return end_of_input();
}

Status Scanner::end_of_input() {
  if (!open_.empty()) return wrong(text_.size(), msg::xml::unexpected_end(open_.back()));
  if (!had_root_) return wrong(text_.size(), msg::xml::no_root_element());
  return {};
}

bool Scanner::skip(std::string_view word) {
  if (!rest().starts_with(word)) return false;
  pos_ += word.size();
  return true;
}

std::string_view Scanner::name() {
  const auto start = rest();
  std::size_t length = 0;
  if (!start.empty() && is_name_start(start.front()))
    while (length < start.size() && in_names[static_cast<unsigned char>(start[length])]) ++length;
  pos_ += length;
  return start.substr(0, length);
}

Status Scanner::declaration() {
  if (!rest().starts_with("<?xml") || rest().size() < 6 || !is_space(rest()[5])) return {};
  const auto end = rest().find("?>");
  if (end == std::string_view::npos) return wrong(pos_, msg::xml::declaration_unterminated());
  const auto words = rest().substr(0, end);
  const auto encoding = words.find("encoding");
  if (encoding != std::string_view::npos && words.find("UTF-8", encoding) == std::string_view::npos &&
      words.find("utf-8", encoding) == std::string_view::npos)
    return wrong(pos_, msg::xml::encoding_not_utf8());
  if (words.find('<', 1) != std::string_view::npos) return wrong(pos_, msg::xml::declaration_unterminated());
  pos_ += end + 2;
  return {};
}

Status Scanner::markup() {
  if (peek(1) == '/') {
    pos_ += 2;
    return close_tag();
  }
  if (peek(1) != '!' && peek(1) != '?') return open_tag();
  if (skip("<!--")) return comment();
  if (skip("<![CDATA[")) return cdata();
  if (skip("<!DOCTYPE")) return doctype();
  if (rest().starts_with("<?")) return wrong(pos_, msg::xml::processing_instruction());
  return wrong(pos_, msg::xml::markup_declaration());
}

Status Scanner::comment() {
  const auto end = rest().find("--");
  if (end == std::string_view::npos) return wrong(pos_, msg::xml::comment_unterminated());
  if (!rest().substr(end).starts_with("-->")) return wrong(pos_, msg::xml::double_hyphen_in_comment());
  pos_ += end + 3;
  return {};
}

Status Scanner::cdata() {
  if (open_.empty()) return wrong(pos_, msg::xml::cdata_outside_root());
  const auto end = rest().find("]]>");
  if (end == std::string_view::npos) return wrong(pos_, msg::xml::cdata_unterminated());
  pos_ += end + 3;
  return {};
}

Status Scanner::doctype() {
  if (!limits_.doctype) return wrong(pos_, msg::xml::doctype_not_allowed());
  if (had_root_) return wrong(pos_, msg::xml::doctype_after_root());
  const auto end = rest().find_first_of("[<>");
  if (end == std::string_view::npos || rest()[end] != '>') return wrong(pos_, msg::xml::doctype_internal_subset());
  pos_ += end + 1;
  return {};
}

Status Scanner::text() {
  const auto start = pos_;
  skip_space();
  if (pos_ == text_.size() || text_[pos_] == '<') return {};
  if (open_.empty()) return wrong(start, msg::xml::text_outside_root());
  const auto end = std::min(text_.find('<', pos_), text_.size());
  const auto part = text_.substr(pos_, end - pos_);
  if (part.find("]]>") != std::string_view::npos) return wrong(pos_, msg::xml::cdata_end_in_text());
  if (auto ok = references(part, pos_); !ok) return ok;
  pos_ = end;
  return {};
}

Status Scanner::references(std::string_view value, std::size_t at) {
  for (auto i = value.find('&'); i != std::string_view::npos; i = value.find('&', i + 1)) {
    const auto end = value.find(';', i);
    const auto word = end == std::string_view::npos ? std::string_view{} : value.substr(i + 1, end - i - 1);
    if (!is_valid_reference(word)) return wrong(at + i, msg::xml::invalid_reference());
  }
  return {};
}

Status Scanner::open_tag() {
  const auto start = pos_++;
  const auto element = name();
  if (element.empty()) return wrong(start, msg::xml::element_name_missing());
  if (open_.empty() && had_root_) return wrong(start, msg::xml::second_root_element(element));
  if (open_.size() >= limits_.max_depth) return wrong(start, msg::xml::nested_too_deeply(element, limits_.max_depth));
  had_root_ = true;
  if (attributes_.size() == open_.size()) attributes_.emplace_back();
  for (std::size_t number = skip_usual(attributes_[open_.size()]);; ++number) {
    const auto before = pos_;
    skip_space();
    if (peek() == '/' && skip("/>")) return {};
    if (peek() == '>') break;
    if (pos_ == text_.size()) return wrong(start, msg::xml::start_tag_unterminated(element));
    if (pos_ == before) return wrong(pos_, msg::xml::attribute_space_missing(element));
    if (number >= limits_.max_attributes)
      return wrong(pos_, msg::xml::too_many_attributes(element, limits_.max_attributes));
    pos_ = before;
    if (auto ok = attribute(number); !ok) return ok;
  }
  ++pos_;
  open_.push_back(element);
  return {};
}

std::size_t Scanner::skip_usual(const std::vector<Attribute>& known) {
  const char* at = text_.data() + pos_;
  const char* const end = text_.data() + std::min(next('<', less_), next('&', ampersand_));
  std::size_t number = 0;
  for (; number < known.size(); ++number) {
    const auto begin = known[number].begin;
    const auto room = static_cast<std::size_t>(end - at);
    if (room < begin.size() || std::memcmp(at, begin.data(), begin.size()) != 0) break;
    const void* const quote = std::memchr(at + begin.size(), begin.back(), room - begin.size());
    if (quote == nullptr) break;
    at = static_cast<const char*>(quote) + 1;
  }
  pos_ = static_cast<std::size_t>(at - text_.data());
  return number;
}

Status Scanner::attribute(std::size_t number) {
  const auto begin = pos_;
  skip_space();
  const auto start = pos_;
  auto& known = attributes_[open_.size()];
  known.resize(number);
  const auto name = this->name();
  if (name.empty()) return wrong(start, msg::xml::attribute_name_missing());
  if (std::any_of(known.begin(), known.end(), [&](const Attribute& other) { return other.name == name; }))
    return wrong(start, msg::xml::duplicate_attribute(name));
  skip_space();
  if (peek() != '=') return wrong(pos_, msg::xml::attribute_value_missing(name));
  ++pos_;
  skip_space();
  const char quote = peek();
  if (quote != '"' && quote != '\'') return wrong(pos_, msg::xml::attribute_value_unquoted(name));
  ++pos_;
  known.push_back({name, text_.substr(begin, pos_ - begin)});
  return value(name, quote);
}

Status Scanner::value(std::string_view name, char quote) {
  const auto end = text_.find(quote, pos_);
  if (end == std::string_view::npos) return wrong(pos_, msg::xml::attribute_value_unterminated(name));
  if (next('<', less_) < end) return wrong(pos_, msg::xml::less_than_in_attribute(name));
  if (next('&', ampersand_) < end)
    if (auto ok = references(text_.substr(pos_, end - pos_), pos_); !ok) return ok;
  pos_ = end + 1;
  return {};
}

Status Scanner::close_tag() {
  const auto start = pos_;
  const auto element = name();
  skip_space();
  if (!skip(">")) return wrong(start, msg::xml::end_tag_unterminated(element));
  if (open_.empty()) return wrong(start, msg::xml::end_tag_unmatched(element));
  if (element != open_.back()) return wrong(start, msg::xml::end_tag_mismatch(element, open_.back()));
  open_.pop_back();
  return {};
}

}  // namespace relevo::xml

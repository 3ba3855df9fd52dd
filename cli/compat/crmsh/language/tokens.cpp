// Reads keywords, labels, options and scores.
#include "cli/compat/crmsh/language/tokens.hpp"

#include <optional>

#include "common/base/text.hpp"
#include "common/message/codes/crm.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/model/score.hpp"

namespace relevo::cli::crmsh {
namespace {

/// Returns the name in `NAME=VALUE` or `$NAME=VALUE`, or an empty string for another word.
std::string option_name(const std::string& word) {
  const auto pair = pair_of(word);
  return pair ? pair->first.substr(word.starts_with('$') ? 1 : 0) : "";
}

}  // namespace

std::string TokenCursor::peek(std::size_t ahead) const {
  return position_ + ahead < words_.size() ? words_[position_ + ahead] : "";
}

bool TokenCursor::at(std::initializer_list<std::string_view> keywords) const {
  return is_one_of(to_lower(peek()), keywords);
}

bool TokenCursor::accept(std::string_view keyword) {
  if (!at({keyword})) return false;
  ++position_;
  return true;
}

std::string TokenCursor::take(std::string_view syntax) {
  if (!done()) return words_[position_++];
  expected(syntax);
  return {};
}

std::optional<std::string> TokenCursor::take_label() {
  auto word = peek();
  if (word.size() < 2 || !word.ends_with(':') || pair_of(word)) return std::nullopt;
  ++position_;
  word.pop_back();
  return word;
}

void TokenCursor::take_options(Element element, std::initializer_list<std::string_view> names) {
  while (is_one_of(option_name(peek()), names)) take_option(element);
}

void TokenCursor::take_any_options(Element element) {
  while (pair_of(peek())) take_option(element);
}

void TokenCursor::take_option(Element element) {
  const auto name = option_name(peek());
  if (name.empty()) return expected("NAME=VALUE");
  const auto value = pair_of(take())->second;
  if (xml::attribute_or(element, name, value) != value) return reject(msg::crm::option_repeated(name));
  xml::set_attribute(element, name, value);
}

void TokenCursor::expected(std::string_view syntax) {
  reject(done() ? msg::crm::statement_incomplete(syntax) : msg::crm::wrong_word(syntax, peek()));
}

void TokenCursor::reject(const UserMessage& reason) {
  if (error_.empty()) error_ = reason;
  position_ = words_.size();
}

std::string with_standard_case(const std::string& word, std::initializer_list<std::string_view> choices) {
  for (const auto choice : choices)
    if (equals_ignoring_case(word, choice)) return std::string(choice);
  return word;
}

std::string score_value(const std::string& text) {
  const auto sign = text.substr(0, text.starts_with('+') || text.starts_with('-') ? 1 : 0);
  const auto name = to_lower(text.substr(sign.size()));
  if (is_one_of(name, {"inf", "infinity", "mandatory"})) return sign + "INFINITY";
  return name == "advisory" ? "0" : text;
}

bool is_score(const std::string& text) { return model::parse_score(score_value(text)).has_value(); }

std::string order_kind_of(const std::string& score) {
  if (!is_score(score) || score.starts_with('-')) return {};
  return score_value(score).find_first_not_of("+0") == std::string::npos ? "Optional" : "Mandatory";
}

}  // namespace relevo::cli::crmsh

// A cursor over the words of one statement.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "cli/compat/crmsh/language/objects.hpp"

namespace relevo::cli::crmsh {

/// Reads the words after a statement's keyword. Keywords match in any case.
/// After the first error the cursor is at the end, so a parser does not need to check each step.
class TokenCursor {
 public:
  explicit TokenCursor(Words words) : words_(std::move(words)) {}

  [[nodiscard]] bool done() const { return position_ >= words_.size(); }
  /// Returns a following word without consuming it, or an empty string at the end.
  [[nodiscard]] std::string peek(std::size_t ahead = 0) const;
  /// Returns whether the next word is one of the keywords.
  [[nodiscard]] bool at(std::initializer_list<std::string_view> keywords) const;
  /// Consumes the next word if it is this keyword.
  bool accept(std::string_view keyword);
  /// Consumes the next word. At the end, fails and names `syntax` as the missing part.
  std::string take(std::string_view syntax = {});
  /// Consumes a word such as `inf:`, and returns it without the colon.
  std::optional<std::string> take_label();
  /// Consumes `NAME=VALUE` or `$NAME=VALUE` words that have one of the names, and sets them as XML attributes.
  void take_options(Element element, std::initializer_list<std::string_view> names);
  /// Consumes all following `NAME=VALUE` words, and sets them as XML attributes.
  void take_any_options(Element element);
  /// Consumes one `NAME=VALUE` word, and sets it as an XML attribute. Fails if the element already has that attribute.
  void take_option(Element element);

  /// Fails because the next word is not `syntax`.
  void expected(std::string_view syntax);
  /// Records an error, unless there already is one.
  void reject(const UserMessage& reason);
  /// Returns the first error, or an empty message.
  [[nodiscard]] const UserMessage& error() const { return error_; }

 private:
  Words words_;
  std::size_t position_ = 0;
  UserMessage error_;
};

/// Returns the choice that equals `word` in any case, or else `word` itself.
[[nodiscard]] std::string with_standard_case(const std::string& word, std::initializer_list<std::string_view> choices);
/// Translates `inf`, `mandatory` and `advisory` to the scores of the CIB. Returns other text unchanged.
[[nodiscard]] std::string score_value(const std::string& text);
/// Returns whether score_value() gives a valid score.
[[nodiscard]] bool is_score(const std::string& text);
/// Returns the order kind with the effect of a score. Returns an empty string for a negative or invalid score.
[[nodiscard]] std::string order_kind_of(const std::string& score);

}  // namespace relevo::cli::crmsh

// The well-formedness scanner behind parse(): reads the text once, keeps nothing but the open elements.
// Internal to common/xml.
#pragma once

#include <algorithm>
#include <string_view>
#include <vector>

#include "common/xml/chars.hpp"
#include "common/xml/parse.hpp"

namespace relevo::xml {

class Scanner {
 public:
  Scanner(std::string_view text, const Limits& limits) : text_(text), limits_(limits) {}
  Status run();

 private:
  Status markup();
  Status text();
  Status declaration();
  Status comment();
  Status cdata();
  Status doctype();
  Status open_tag();
  Status close_tag();
  Status attribute(std::size_t number);
  Status value(std::string_view name, char quote);
  Status references(std::string_view value, std::size_t at);
  Status end_of_input();

  [[nodiscard]] std::string_view name();
  [[nodiscard]] std::string_view rest() const { return text_.substr(pos_); }
  [[nodiscard]] char peek(std::size_t ahead = 0) const {
    return pos_ + ahead < text_.size() ? text_[pos_ + ahead] : '\0';
  }
  /// Where the next such character stands. Most values have none, so what was found counts until it is passed.
  std::size_t next(char c, std::size_t& found) const {
    if (found < pos_) found = std::min(text_.find(c, pos_), text_.size());
    return found;
  }
  bool skip(std::string_view word);
  void skip_space() {
    while (pos_ < text_.size() && is_space(text_[pos_])) ++pos_;
  }

  /// Returns an error for the line that contains the offset `at`.
  [[nodiscard]] tl::unexpected<Error> wrong(std::size_t at, const UserMessage& cause) const;

  std::string_view text_;
  Limits limits_;
  std::size_t pos_ = 0;
  std::size_t less_ = 0, ampersand_ = 0;  ///< see next()
  std::vector<std::string_view> open_;
  /// `begin`: all before its value, from the space before the name to the quote.
  struct Attribute {
    std::string_view name, begin;
  };
  /// Passes those that begin as the known ones do and have values without `<` and `&`, as nearly all are: there is
  /// nothing else to look at. Gives how many there were.
  std::size_t skip_usual(const std::vector<Attribute>& known);

  /// Of the last element at each depth: its attributes, all different. Those of the next one mostly are the same.
  std::vector<std::vector<Attribute>> attributes_;
  bool had_root_ = false;
};

}  // namespace relevo::xml

// Helpers that parse the words of a crm statement. They perform no I/O.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "cli/compat/crmsh/text.hpp"

namespace relevo::cli::crmsh {

/// Translates `inf`, `+inf` and `-inf` to the CIB's INFINITY and -INFINITY. Returns other text unchanged.
[[nodiscard]] std::string score_value(std::string_view text);
[[nodiscard]] bool is_score(std::string_view text);
/// Splits `name=value`. Returns nullopt if the word has no '=' or the name is empty.
[[nodiscard]] std::optional<std::pair<std::string, std::string>> pair_of(const std::string& word);
/// Splits `VIP:Started` into the resource and its role or action. The second part is empty if there is no colon.
[[nodiscard]] std::pair<std::string, std::string> split_role(const std::string& word);

/// A cursor over the words after a statement's keyword. The statement must outlive it.
class TokenCursor {
 public:
  explicit TokenCursor(const Statement& statement) : tokens_(statement) {}
  [[nodiscard]] bool done() const { return position_ >= tokens_.size(); }
  /// Returns the next word without consuming it. Requires !done().
  [[nodiscard]] const std::string& peek() const { return tokens_[position_]; }
  /// Consumes the next word. Returns an empty string at the end.
  std::string take() { return done() ? std::string() : tokens_[position_++]; }
  /// Consumes and returns all remaining words.
  std::vector<std::string> rest() {
    std::vector<std::string> left(tokens_.begin() + static_cast<std::ptrdiff_t>(position_), tokens_.end());
    position_ = tokens_.size();
    return left;
  }

 private:
  const Statement& tokens_;
  std::size_t position_ = 1;
};

}  // namespace relevo::cli::crmsh

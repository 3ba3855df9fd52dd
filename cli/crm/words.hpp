// Helpers that parse the words of a crm statement. They perform no I/O.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "cli/crm/text.hpp"

namespace relevo::cli::crm {

/// Translates `inf`, `+inf` and `-inf` to the CIB's INFINITY and -INFINITY. Returns other text unchanged.
[[nodiscard]] std::string score_value(std::string_view text);
[[nodiscard]] bool is_score(std::string_view text);
/// Splits `name=value`. Returns nullopt if the word has no '=' or the name is empty.
[[nodiscard]] std::optional<std::pair<std::string, std::string>> pair_of(const std::string& word);
/// Splits `VIP:Started` into the resource and its role or action. The second part is empty if there is no colon.
[[nodiscard]] std::pair<std::string, std::string> split_role(const std::string& word);

/// A cursor over the words after a statement's keyword. The statement must outlive it.
class Rest {
 public:
  explicit Rest(const Statement& statement) : words_(statement) {}
  [[nodiscard]] bool done() const { return at_ >= words_.size(); }
  /// Returns the next word without consuming it. Requires !done().
  [[nodiscard]] const std::string& peek() const { return words_[at_]; }
  /// Consumes the next word. Returns an empty string at the end.
  std::string take() { return done() ? std::string() : words_[at_++]; }
  /// Consumes and returns all remaining words.
  std::vector<std::string> rest() {
    std::vector<std::string> left(words_.begin() + static_cast<std::ptrdiff_t>(at_), words_.end());
    at_ = words_.size();
    return left;
  }

 private:
  const Statement& words_;
  std::size_t at_ = 1;
};

}  // namespace relevo::cli::crm

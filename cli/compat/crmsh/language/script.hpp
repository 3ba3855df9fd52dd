// Splits the text of a crm script into statements and words, and quotes words for such a text.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "common/base/result.hpp"

namespace relevo::cli::crmsh {

using Words = std::vector<std::string>;
/// The words of one statement, without their quotes.
using Statement = Words;

/// These limits bound the memory and the time that a script can take.
inline constexpr std::size_t max_script_bytes = 16U << 20, max_statement_bytes = 1U << 20;
inline constexpr std::size_t max_statements = 20'000, max_statement_words = 10'000;

/// Splits text into statements. Quotes group words, a trailing backslash continues a line, and `#` starts a comment
/// line. Errors: invalid, if a quote is not closed, or if the text has a NUL byte or exceeds a limit.
Result<std::vector<Statement>> read_statements(std::string_view text);

/// Returns the value in a form that read_statements() reads as one word.
[[nodiscard]] std::string quote(std::string_view value);
/// Splits `name=value`. Returns nullopt if the word has no '=' or the name is empty.
[[nodiscard]] std::optional<std::pair<std::string, std::string>> pair_of(const std::string& word);
/// Splits a word such as `VIP:Started` at its first colon. The second part is empty if there is no colon.
[[nodiscard]] std::pair<std::string, std::string> split_at_colon(const std::string& word);
/// Returns the words from the index `first` on.
[[nodiscard]] Words words_from(const Words& words, std::size_t first);
/// Returns whether `word` equals one of the choices.
[[nodiscard]] bool is_one_of(std::string_view word, std::initializer_list<std::string_view> choices);
/// Returns whether the list contains `word`.
[[nodiscard]] bool has_word(const Words& words, std::string_view word);

}  // namespace relevo::cli::crmsh

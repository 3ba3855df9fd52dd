// Computes from usage lines which words can come next in a command, for completion.
// It performs no I/O. The caller replaces placeholders by names.
#pragma once

#include <string>
#include <vector>

namespace relevo::cli {

/// Returns the choices that can follow `typed`: literal words, `name=`, `name=value`, `--flag` and placeholders.
[[nodiscard]] std::vector<std::string> next_words(const std::vector<std::string>& usages,
                                                  const std::vector<std::string>& typed);

/// Returns the usage lines that accept the most words of `typed`. If some of them need no further word, returns only
/// those.
[[nodiscard]] std::vector<std::string> best_usages(const std::vector<std::string>& usages,
                                                   const std::vector<std::string>& typed);

/// Returns whether a word of a usage line is a placeholder such as `RESOURCE`: only capitals and underscores.
[[nodiscard]] bool is_placeholder(const std::string& word);

}  // namespace relevo::cli

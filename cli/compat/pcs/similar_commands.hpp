// Finds the real command for a plausible guess, such as `relevo backup` or `relevo node add`.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "cli/support/commands.hpp"

namespace relevo::cli::pcs {

/// Returns the commands that the unknown command `typed` probably means, without the program name.
/// Misspellings are not considered.
[[nodiscard]] std::vector<std::string> similar_commands(const std::vector<std::string>& typed);

/// Reports an unknown command of `table` for which similar_commands() has an answer, and returns the exit code.
/// `group` is the word that has selected the table, or empty for the top level.
[[nodiscard]] std::optional<int> report_guessed_command(const std::string& group, const cli::CommandTable& table,
                                                        const std::vector<std::string>& args);

/// Returns the commands with the program name, for a message that encloses the whole list in single quotes.
[[nodiscard]] std::string quoted_command_list(const std::vector<std::string>& commands);

}  // namespace relevo::cli::pcs

// Formats the help and the usage errors of the pcs commands from the command table.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "cli/support/commands.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::pcs {

/// Returns the usage line of a command: its name, its arguments, and the options that the arguments do not mention.
[[nodiscard]] std::string usage_line(const CommandDeclaration& command);
/// Returns the usage lines of all listed commands.
[[nodiscard]] std::vector<std::string> all_usages();

/// Returns the --help text for the commands that match `words`. Trailing words are dropped until a command matches.
/// If none matches, returns the list of top-level commands.
[[nodiscard]] std::string help_text(const std::vector<std::string>& words);

/// Returns the usage lines with the program name, for an error message. The lines after the first are indented.
[[nodiscard]] std::string usage_list(const std::vector<std::string>& usages);
/// Returns a usage error with the usage lines that match `command`, such as "resource op add".
[[nodiscard]] tl::unexpected<Error> usage_error(std::string_view command);
/// Returns the error for an unknown subcommand of `command_group`.
/// For a pcs command that Relevo does not implement, the message names the alternative.
[[nodiscard]] tl::unexpected<Error> unknown_subcommand(const std::string& command_group, const std::string& word);

}  // namespace relevo::cli::pcs

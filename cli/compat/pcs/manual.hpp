// Queries the built-in manual of the pcs commands. It is the single source for --help, usage errors and completion.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"

namespace relevo::cli::pcs {

/// Returns the --help text for the commands that match `words`. Trailing words are dropped until a command matches.
/// If none matches, returns the list of top-level commands.
[[nodiscard]] std::string help_text(const std::vector<std::string>& words);

/// Returns a usage error with the usage lines that match `command`, such as "resource op add".
[[nodiscard]] tl::unexpected<Error> usage_error(std::string_view command);
/// Returns the error for an unknown subcommand of `command_group`.
/// For a pcs command that Relevo does not implement, the message names the alternative.
[[nodiscard]] tl::unexpected<Error> unknown_subcommand(const std::string& command_group, const std::string& word);

/// Returns whether this is a pcs command that Relevo does not implement and that has an alternative.
[[nodiscard]] bool is_unimplemented(const std::string& command);

/// Returns all usage lines.
[[nodiscard]] std::vector<std::string> all_usages();
/// Returns all long options in the usage lines. An option that takes a separate value ends in '=': `--safe`, `--with=`.
[[nodiscard]] std::vector<std::string> options_in_usages(const std::vector<std::string>& usages = all_usages());
/// Returns whether the command of a usage line only displays. The first word of its description tells, such as "Show".
[[nodiscard]] bool is_read_only_usage(const std::string& usage);
/// Returns the top-level commands, such as property and resource.
[[nodiscard]] std::vector<std::string> command_families();

}  // namespace relevo::cli::pcs

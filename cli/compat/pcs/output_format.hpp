// The --output-format option of the pcs commands that show configuration.
#pragma once

#include <string>
#include <vector>

#include "cli/compat/pcs/arguments.hpp"

namespace relevo::cli::pcs {

/// Text for people, pcs commands that rebuild the objects, or JSON.
enum class OutputFormat { text, cmd, json };

/// Returns the format that --output-format selects. Without that option, --json selects JSON.
/// Errors: invalid, an unknown format.
Result<OutputFormat> output_format(const Arguments& arguments);

/// Returns the `cmd` output for shell commands: separated by ";\n", with a final newline unless there are none.
[[nodiscard]] std::string command_list_text(const std::vector<std::string>& commands);

}  // namespace relevo::cli::pcs

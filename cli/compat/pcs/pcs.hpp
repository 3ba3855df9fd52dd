// The pcs-like commands: `relevo resource ...`, `relevo constraint ...`, and all of it under the name pcs.
#pragma once

#include <string>
#include <vector>

namespace relevo::cli::pcs {

/// Runs one command. `args` exclude the program's name: {"resource", "create", ...}.
/// Returns the exit code: 0 done, 1 refused or failed (the reason is on standard error).
/// With `is_called_as_pcs`, the error on a stopped node begins with the words of pcs, which scripts match.
int run(const std::vector<std::string>& args, bool is_called_as_pcs = false);

/// Runs the program `pcsd`, which playbooks call for its version and capabilities.
int run_pcsd(const std::vector<std::string>& args);

/// Returns the first words of the commands in the table, including the hidden ones.
[[nodiscard]] std::vector<std::string> verbs();

/// Returns whether run() answers the command at the start of `args`. For `cluster start`, a relevo command does.
[[nodiscard]] bool implements(const std::vector<std::string>& args);

/// Moves the options behind the operands for a relevo command, because pcs accepts options before the command name.
/// From the first option that pcs does not know, the order is unchanged.
[[nodiscard]] std::vector<std::string> with_command_first(const std::vector<std::string>& args);

}  // namespace relevo::cli::pcs

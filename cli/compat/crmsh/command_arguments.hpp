// The options that may follow a crm command such as `resource stop` or `node standby`.
#pragma once

#include <string>
#include <vector>

#include "cli/cib_admin/edit_options.hpp"

namespace relevo::cli::crmsh {

/// The arguments of one command. The base class holds -f, --root, --plan, --wait, --force and --json.
struct CommandArguments : cib_admin::EditOptions {
  std::vector<std::string> operands;
  std::string plan_option;  ///< `--plan` or `--simulate`, as it was typed
  std::string node;         ///< --node
  bool all = false, full = false, monitor = false, safe = false, no_strict = false;
};

/// Returns whether the arguments contain `-h` or `--help`, or end with `help`.
/// With CIB_file or an active shadow CIB, `help` is an ordinary operand.
[[nodiscard]] bool asks_for_usage(const std::vector<std::string>& words);

/// Returns whether the arguments contain `--version`, even after `--`.
[[nodiscard]] bool asks_for_version(const std::vector<std::string>& words);

/// Parses the arguments after the name of a command. CIB_file and the active shadow CIB take precedence over -f.
/// Errors: invalid, for an unknown option or an invalid value.
Result<CommandArguments> parse_command_arguments(const std::vector<std::string>& words);

}  // namespace relevo::cli::crmsh

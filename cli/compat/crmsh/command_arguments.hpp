// The options that may follow a crm command such as `resource stop` or `node standby`.
#pragma once

#include <string>

#include "cli/cib_admin/edit_options.hpp"
#include "cli/compat/crmsh/language/script.hpp"

namespace relevo::cli::crmsh {

/// The arguments of one command. The base class holds -f, --root, --plan, --wait, --force and --json.
struct CommandArguments : cib_admin::EditOptions {
  Words operands;
  std::string node;  ///< --node
  bool all = false, full = false, monitor = false, safe = false, no_strict = false;
  Words ignored;  ///< the options that were given, but have no effect on the command
};

/// Returns the names of all options that can follow a command.
[[nodiscard]] Words command_option_names();

/// Returns whether the arguments contain `-h` or `--help`, or end with `help`.
/// With CIB_file or an active shadow CIB, `help` is an ordinary operand.
[[nodiscard]] bool asks_for_usage(const Words& words);

/// Parses the arguments after the name of a command. CIB_file and the active shadow CIB take precedence over -f.
///
/// `effective` lists the options that the command implements. Another known option is listed in `ignored`.
/// It is refused instead if it would limit or redirect the effect of the command, as --plan does.
/// Errors: invalid, for a refused or unknown option or an invalid value.
Result<CommandArguments> parse_command_arguments(const Words& words, const Words& effective);

}  // namespace relevo::cli::crmsh

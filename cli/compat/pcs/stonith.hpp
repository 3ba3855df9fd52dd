// `pcs stonith`: manages fence devices and fencing levels, and dispatches the commands for manual fencing.
#pragma once

#include <string>
#include <vector>

#include "cli/compat/pcs/arguments.hpp"
#include "common/base/result.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::cli::pcs {

Status stonith_command(Arguments arguments);

/// Runs `stonith level`. Arguments: [config] | add ... | delete ... | clear ... | verify
Status stonith_level(Arguments arguments);
/// Returns the commands that create all fencing levels with their IDs.
[[nodiscard]] std::vector<std::string> fencing_level_commands(const cib::Document& document);

/// Formats the fencing levels as lines such as `Target: n1` and `  Level 1 - f1`, each indented by `indent`.
/// The result is empty if there are no levels.
[[nodiscard]] std::string fencing_levels_text(const cib::Document& document, const std::string& indent);

}  // namespace relevo::cli::pcs

// Formats the fencing levels for the `pcs stonith` and `pcs config` commands.
#pragma once

#include <string>
#include <vector>

#include "cli/compat/pcs/arguments.hpp"
#include "common/base/result.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::cli::pcs {

/// Returns the commands that create all fencing levels with their IDs.
[[nodiscard]] std::vector<std::string> fencing_level_commands(const cib::Document& document);

/// Formats the fencing levels as lines such as `Target: n1` and `  Level 1 - f1`, each indented by `indent`.
/// The result is empty if there are no levels.
[[nodiscard]] std::string fencing_levels_text(const cib::Document& document, const std::string& indent);

}  // namespace relevo::cli::pcs

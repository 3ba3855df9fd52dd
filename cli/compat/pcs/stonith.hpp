// `pcs stonith`: manages fence devices and fencing levels, and dispatches the commands for manual fencing.
#pragma once

#include <string>

#include "cli/compat/pcs/arguments.hpp"
#include "common/base/result.hpp"
#include "resmgr/cib/document.hpp"

namespace relevo::cli::pcs {

Status stonith_command(Arguments arguments);

/// Formats the fencing levels as lines such as `Target: n1` and `  Level 1 - f1`, each indented by `indent`.
/// The result is empty if there are no levels.
[[nodiscard]] std::string fencing_levels_text(const cib::Document& document, const std::string& indent);

}  // namespace relevo::cli::pcs

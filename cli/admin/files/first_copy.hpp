// Copies the paths that `relevo service add` or `update` is about to declare, so that the other nodes pass their
// checks.
#pragma once

#include "cli/plans/service/procedure.hpp"

namespace relevo::cli::files {

/// Returns an environment that has only the two functions for the files. For a preview, they change nothing.
[[nodiscard]] service::Environment copy_functions(service::Mode mode, bool is_forced);

}  // namespace relevo::cli::files

// `pcs status query resource`: answers one question about a resource, for scripts.
#pragma once

#include "cli/compat/pcs/arguments.hpp"

namespace relevo::cli::pcs {

/// Prints the answer. `arguments` start with `query`. Returns false if the answer is "False".
Result<bool> status_query(Arguments arguments);

}  // namespace relevo::cli::pcs

// Returns the units of all services to the administrator when this host leaves its cluster.
#pragma once

#include "common/io/root.hpp"

namespace relevo::cli::supervisor {

/// Stops and disables the guarded units, removes their guards, and prints the result. Returns false after a failure.
bool release_guards(const io::Root& root);

}  // namespace relevo::cli::supervisor

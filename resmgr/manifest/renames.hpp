// Recognizes renamed resources. It refuses a rename that would run a service twice or leave it unable to start.
#pragma once

#include "resmgr/manifest/checks.hpp"

namespace relevo::manifest {

/// Reports the unsafe renames. Returns the new primitives that have the agent of a removed one, and may replace it.
std::vector<std::string> check_renames(const Comparison& comparison, const Manifest& manifest,
                                       const ApplyOptions& options, Problems& problems);

}  // namespace relevo::manifest

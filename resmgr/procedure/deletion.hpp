// The procedure that stops resources and then deletes them.
#pragma once

#include <string>
#include <vector>

#include "resmgr/procedure/procedure.hpp"

namespace relevo::procedure {

/// Deletes resources, as edit::remove() does. Active resources are stopped first, while the configuration still has
/// the parameters that their agents need. If one of them does not stop, nothing is deleted.
[[nodiscard]] Procedure deletion(std::vector<std::string> resources);

}  // namespace relevo::procedure

// The procedure that stops a resource and starts it again.
#pragma once

#include <string>

#include "resmgr/procedure/procedure.hpp"

namespace relevo::procedure {

/// Restarts a primitive, group, clone or bundle. `node` is empty, or the full name of a node on which the resource is
/// active. For a clone, a bundle or the only child of a clone, only the instances on that node are restarted.
///
/// It succeeds if every instance has stopped and as many are running again, and if no dependent has failed to start.
[[nodiscard]] Procedure restart(std::string resource, std::string node = {});

}  // namespace relevo::procedure

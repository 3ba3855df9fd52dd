// Applies a cleanup or a refresh to the operation histories (rule P8 in docs/internals/safety.md).
#pragma once

#include "resmgr/controller/replica/node_table.hpp"

namespace relevo::controller {

/// Erases the failures that the request names, or with `refresh` the whole histories. Returns Cleaned or an error.
[[nodiscard]] Answer clean_up(const CleanupRequest& request, SharedCib& cib, const NodeTable& nodes);

}  // namespace relevo::controller

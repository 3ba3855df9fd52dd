// Tells the controller whether resources may run in a partition without quorum, whatever no-quorum-policy says.
#pragma once

#include <set>
#include <string>

#include "resmgr/cib/document.hpp"

namespace relevo::cib {

/// Returns the ids of the primitives that have `requires=nothing`, or `relevo-start-alone=true` where that applies.
/// Fence devices are not counted. It reads all resources.
/// `two_node`: no quorum device or tie breaker decides between two nodes.
[[nodiscard]] std::set<std::string> resources_exempt_from_quorum(const Document& document, bool two_node);

/// Returns whether there are exempt resources and no others, so that losing quorum stops nothing.
[[nodiscard]] bool are_all_exempt_from_quorum(const Document& document, bool two_node);

}  // namespace relevo::cib

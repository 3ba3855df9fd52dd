// Tells the controller whether resources may run in a partition without quorum, whatever no-quorum-policy says.
#pragma once

#include "resmgr/cib/document.hpp"

namespace relevo::cib {

/// A resource is exempt from quorum if it has `requires=nothing`, or `relevo-start-alone=true` where that applies.
/// Fence devices are not counted.
struct QuorumExemptions {
  bool any = false;  ///< a partition without quorum has something to run
  bool all = false;  ///< there are exempt resources and no others, so losing quorum stops nothing
};

/// Reads all resources, so callers on a hot path should keep the result until the configuration changes.
/// `two_node`: the membership layer runs in two-node mode, which implies that there is no quorum device.
[[nodiscard]] QuorumExemptions quorum_exemptions(const Document& document, bool two_node);

}  // namespace relevo::cib

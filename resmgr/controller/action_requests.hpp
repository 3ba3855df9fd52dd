// Converts the actions of a plan into executor operations and fence requests.
#pragma once

#include <cstdint>

#include "common/base/ids.hpp"
#include "common/base/time.hpp"
#include "resmgr/controller/types.hpp"
#include "resmgr/executor/operation.hpp"
#include "resmgr/transition/engine.hpp"

namespace relevo::controller {

/// Returns the operation for a fired action.
/// `origin` and `lineage` form the UUID in the transition key, which distinguishes the plans of different DCs.
[[nodiscard]] executor::Operation operation_of(const transition::Firing& firing, NodeId origin, std::uint64_t lineage);

/// Returns the request for a fence action. `origin` is the name of the requesting node.
[[nodiscard]] FenceRequest fence_request_of(const transition::ActionRef& action, const std::string& origin,
                                            WallTime at);

}  // namespace relevo::controller

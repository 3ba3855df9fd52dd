// Finds why the scheduler chose the node of each resource, so that the event history can report it with the start.
#pragma once

#include <string_view>
#include <vector>

#include "resmgr/scheduler/plan.hpp"
#include "resmgr/scheduler/scheduler.hpp"

namespace relevo::controller {

/// Returns an ID from model::placement_reasons for each entry of `plan.resources`.
/// The ID is empty for the instance of a clone, and for a resource that stays on its node.
[[nodiscard]] std::vector<std::string_view> placement_reasons_of(const scheduler::ClusterState& cluster,
                                                                 const scheduler::Plan& plan);

}  // namespace relevo::controller

// Lists the candidate steps that could move a resource to a node. remedy.cpp determines which of them are needed.
#pragma once

#include <vector>

#include "resmgr/explain/explain.hpp"

namespace relevo::explain {

/// Returns the step `relevo constraint location RESOURCE prefers NODE=SCORE`.
[[nodiscard]] Step preference(std::string_view resource, std::string_view node, scheduler::Score score);
/// Returns a step for each obstacle that may keep `resource`, or a resource colocated with it, off the node.
/// The most likely steps come first.
[[nodiscard]] std::vector<Step> candidate_steps(const SchedulerRun& scheduler_run, scheduler::ResourceIndex resource,
                                                scheduler::NodeIndex node);

}  // namespace relevo::explain

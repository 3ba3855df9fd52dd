// Looks up the names behind the table indexes of a plan, and classifies its tasks.
#pragma once

#include <cstdint>
#include <string>

#include "resmgr/scheduler/plan.hpp"

namespace relevo::scheduler {

/// Returns the name of the node with this index, or an empty string for `no_entry`.
[[nodiscard]] const std::string& node_name(const Plan& plan, std::uint32_t node);

/// Returns the resource with this index, or one with empty names for `no_entry`.
[[nodiscard]] const PlannedResource& resource_at(const Plan& plan, std::uint32_t resource);

/// Returns whether the task fences or unfences a node.
[[nodiscard]] constexpr bool uses_fence_device(Task task) { return task == Task::fence || task == Task::unfence; }

/// Returns whether the task calls the agent of a resource.
[[nodiscard]] constexpr bool runs_agent(Task task) {
  return !uses_fence_device(task) && task != Task::cancel && task != Task::forget && task != Task::clear_failures &&
         task != Task::shutdown && task != Task::milestone;
}

}  // namespace relevo::scheduler

// Formats the status lines of one resource. Also has the helpers that status_text.cpp shares with this code.
#pragma once

#include <cstddef>
#include <string_view>

#include "resmgr/scheduler/input/cluster_state.hpp"
#include "resmgr/status/pacemaker/status_line.hpp"

namespace relevo::status::pacemaker {

/// Appends the lines of a resource and its members, indented by `depth` levels.
/// With `inactive`, instances that are not running are included.
void put_resource(StatusLines& out, const scheduler::ClusterState& cluster, scheduler::ResourceIndex resource,
                  std::size_t depth, bool inactive);

/// Returns why the resource cannot run on the record's node, such as `not installed`, or an empty string.
[[nodiscard]] std::string_view problem_of(const scheduler::ClusterState& cluster,
                                          const scheduler::ResourceHistory& record);

}  // namespace relevo::status::pacemaker

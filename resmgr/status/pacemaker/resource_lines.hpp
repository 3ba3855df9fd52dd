// Formats the status lines of one resource, for crm_mon, crm_simulate and crm_resource.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "resmgr/status/pacemaker/cluster_status.hpp"
#include "resmgr/status/pacemaker/status_line.hpp"

namespace relevo::status::pacemaker {

/// Returns the style of a line that shows a healthy instance with this role or pending operation.
[[nodiscard]] LineStyle role_style(std::string_view role);

/// Appends the lines of a resource and its members, indented by `depth` levels.
/// `inactive` includes instances that are not running. Without it, a resource that is entirely stopped has no lines.
void put_resource(StatusLines& out, const ResourceTree& resource, std::size_t depth, bool inactive);

/// Returns the lines of put_resource() for one resource as plain text, without newlines.
[[nodiscard]] std::vector<std::string> resource_lines(const scheduler::ClusterState& cluster,
                                                      scheduler::ResourceIndex resource, bool inactive);

}  // namespace relevo::status::pacemaker

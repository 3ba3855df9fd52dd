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

/// The options of a resource list.
struct ResourceListOptions {
  bool inactive = false;  ///< Include instances that are not running.
  bool detail = false;    ///< List each clone instance and each part of a bundle.
  bool brief = false;     ///< Count the members of groups by agent.
  bool descriptions = false;
};

/// Returns the line of one instance: its name, agent, state, nodes and flags.
[[nodiscard]] StatusLine instance_line(const ResourceLine& instance, std::size_t depth, bool with_description);
/// Appends the number of active primitives among `resources` for each agent and node. Collections are skipped.
void put_agent_counts(StatusLines& out, const std::vector<ResourceTree>& resources, std::size_t depth, bool inactive);

/// Appends the lines of a resource and its members, indented by `depth` levels.
/// Without `options.inactive`, a resource that is entirely stopped has no lines.
void put_resource(StatusLines& out, const ResourceTree& resource, std::size_t depth,
                  const ResourceListOptions& options);

/// Returns the lines of put_resource() for one resource as plain text, without newlines.
[[nodiscard]] std::vector<std::string> resource_lines(const scheduler::ClusterState& cluster,
                                                      scheduler::ResourceIndex resource, bool inactive);

}  // namespace relevo::status::pacemaker

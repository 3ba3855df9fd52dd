// The cluster status as crm_simulate prints it: the nodes, then each resource with its members. It uses only the CIB.
// The format follows the output of crm_simulate 2.1.5 and the expected texts in the public regression data.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "resmgr/scheduler/input/cluster_state.hpp"
#include "resmgr/status/pacemaker/status_line.hpp"

namespace relevo::status::pacemaker {

struct StatusOptions {
  bool attributes = false;  ///< -A
  bool failcounts = false;  ///< -c
};

/// The displayed state of one instance of a primitive. The text and the XML output both use it.
struct InstanceState {
  std::vector<scheduler::NodeIndex> nodes;   ///< the nodes on which it is active
  std::string_view role;                     ///< Started, Stopped, Promoted, Unpromoted
  std::string_view pending;                  ///< Starting, Stopping ...
  std::string_view problem;                  ///< why a stopped resource cannot run, such as `not installed`
  std::optional<scheduler::NodeIndex> lock;  ///< the node to which a shutdown lock ties it
  bool orphan = false;                       ///< not configured, or a surplus clone instance
  bool failed = false, failure_ignored = false, blocked = false, managed = true, maintenance = false, disabled = false;
  bool unclean = false;  ///< it is active on a node that is offline and unclean
};
/// Derives the displayed state of an instance from its operation history and its options.
[[nodiscard]] InstanceState state_of(const scheduler::ClusterState& cluster, scheduler::InstanceIndex instance);

/// Returns the style of a line that shows a healthy instance with this InstanceState::role or pending operation.
[[nodiscard]] LineStyle role_style(std::string_view role);

/// Returns whether resources may be running on the node outside the cluster's control.
/// This includes a remote node that is down with active resources, even if its connection may still recover.
[[nodiscard]] bool is_unclean(const scheduler::Node& node);
/// Returns `RED` or `YELLOW`. Returns an empty string for a healthy node, or if node-health-strategy is `none`.
[[nodiscard]] std::string_view health_status(const scheduler::ClusterState& cluster, const scheduler::Node& node);
/// Returns the full agent name, such as `ocf:heartbeat:IPaddr2` or `systemd:httpd`.
[[nodiscard]] std::string agent_name(const scheduler::Resource& resource);
/// Returns the display name of an instance. Instances of an anonymous clone are shown without a number.
[[nodiscard]] std::string_view shown_name(const scheduler::ClusterState& cluster, scheduler::InstanceIndex instance);

/// The numbers of disabled, blocked and configured instances. Orphans are not counted.
struct Counts {
  std::size_t disabled = 0, blocked = 0, all = 0;
};
[[nodiscard]] Counts count_instances(const scheduler::ClusterState& cluster);

/// Returns the node list in crm_mon's format, such as `  * Online: [ n1 n2 ]`, without a heading.
[[nodiscard]] StatusLines node_lines(const scheduler::ClusterState& cluster);
/// Returns the lines of a top-level resource and its members, in crm_mon's format.
/// `inactive` includes instances that are not running. Without it, a resource that is entirely stopped has no lines.
[[nodiscard]] StatusLines resource_status(const scheduler::ClusterState& cluster, scheduler::ResourceIndex resource,
                                          bool inactive);
/// Returns resource_status() as plain text.
[[nodiscard]] std::vector<std::string> resource_lines(const scheduler::ClusterState& cluster,
                                                      scheduler::ResourceIndex resource, bool inactive);

/// Returns the text below a heading such as `Current cluster status:`. Each line ends with a newline.
[[nodiscard]] std::string status_text(const scheduler::ClusterState& cluster, const StatusOptions& options = {});

}  // namespace relevo::status::pacemaker

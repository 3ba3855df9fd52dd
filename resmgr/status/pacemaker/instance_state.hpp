// Derives the displayed state of one resource instance from the scheduler's ClusterState.
// The status model is built from it. crm_resource also uses it for queries about single instances.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::status::pacemaker {

/// The displayed state of one instance of a primitive.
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

/// Returns whether resources may be running on the node outside the cluster's control.
/// This includes a remote node that is down with active resources, even if its connection may still recover.
[[nodiscard]] bool is_unclean(const scheduler::Node& node);
/// Returns the full agent name, such as `ocf:heartbeat:IPaddr2` or `systemd:httpd`.
[[nodiscard]] std::string agent_name(const scheduler::Resource& resource);
/// Returns why the resource cannot run on the node of this history, such as `not installed`, or an empty string.
[[nodiscard]] std::string_view problem_of(const scheduler::ClusterState& cluster,
                                          const scheduler::ResourceHistory& history);

}  // namespace relevo::status::pacemaker

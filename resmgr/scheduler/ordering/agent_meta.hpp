// The meta attributes that an agent receives as CRM_meta_* variables. The plan has them for the cluster's own actions,
// and agent_variables() gives the same ones to a command that runs an agent itself.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "resmgr/scheduler/input/cluster_state.hpp"
#include "resmgr/scheduler/plan.hpp"

namespace relevo::scheduler {

/// Returns the meta attributes of all actions of an instance, sorted by name. `notifies` is whether its notify_mode()
/// is `all`.
[[nodiscard]] Attributes instance_meta(const ClusterState& cluster, const Instance& instance, bool notifies);
/// Returns the meta attributes of an operation, apart from those that the action has itself.
[[nodiscard]] Attributes operation_meta(const ClusterState& cluster, const Resource& resource,
                                        const Operation& operation);

/// Returns the instance of a primitive that is active on the node, or else its first. The primitive must have one.
[[nodiscard]] InstanceIndex instance_on(const ClusterState& cluster, ResourceIndex primitive, NodeIndex node);
/// Returns the parameters and the CRM_meta_* variables of an operation without an interval, such as `validate-all`.
/// The caller chooses the timeout. Without a node, there are no parameters, because their rules depend on it.
[[nodiscard]] std::map<std::string, std::string> agent_variables(const ClusterState& cluster, InstanceIndex instance,
                                                                 std::optional<NodeIndex> node, std::string_view task);

}  // namespace relevo::scheduler

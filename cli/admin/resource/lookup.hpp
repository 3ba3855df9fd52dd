// Resolves the names of resources, instances and nodes that crm_resource accepts.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "cli/session/session.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::cli::resource_admin {

/// Returns the scheduler's view of the session's CIB at the current time. It is valid until the CIB changes.
[[nodiscard]] scheduler::ClusterState cluster_state_of(const session::Session& session);
/// Returns the resource with this ID, or the resource of an instance such as `web:1`.
[[nodiscard]] std::optional<scheduler::ResourceIndex> find_named_resource(const scheduler::ClusterState& cluster,
                                                                          std::string_view name);
/// Returns whether any node has operation history for this resource, or a record that a cleanup has erased it.
/// A deleted resource can still have history, for example after a failed stop.
[[nodiscard]] bool has_history(const cib::Document& document, std::string_view id);
/// Returns the full name of a node, or nothing if the node does not exist. An empty name is returned unchanged.
[[nodiscard]] std::optional<std::string> full_node_name(const session::Session& session, const std::string& name);

}  // namespace relevo::cli::resource_admin

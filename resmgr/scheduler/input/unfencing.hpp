// Decides which fence devices must unfence a node before the node may run resources.
#pragma once

#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::scheduler {

/// Returns whether the resource is a configured fence device that provides unfencing.
///
/// A device provides it if it has the meta attribute `provides=unfencing`, or if its agent's metadata declares the
/// action `on` as automatic. Without unfencing, fence_scsi registers no keys, and its `off` succeeds without effect.
[[nodiscard]] bool provides_unfencing(const ClusterState& cluster, ResourceIndex resource);

/// Returns the fence devices that must unfence a node before anything runs there.
[[nodiscard]] std::vector<ResourceIndex> unfencing_devices(const ClusterState& cluster);

/// Returns whether the node has been unfenced since it joined or was last fenced.
[[nodiscard]] bool is_unfenced(const Node& node);

/// Returns whether the node was cut off from the storage without notice, and has not been unfenced since.
[[nodiscard]] bool has_lost_storage(const Node& node);

/// Returns whether the node's unfencing has failed while another node has access to the storage. Resources then go to
/// that node, and do not wait for this one.
[[nodiscard]] bool is_passed_over(const ClusterState& cluster, const Node& node);

/// Returns whether an unfencing must wait until the node knows whether it still has access to the storage.
[[nodiscard]] bool awaits_storage_status(const Node& node);

/// Returns whether the node has that value of `model::storage_doubt_attribute`.
[[nodiscard]] bool has_storage_doubt(const Node& node, std::string_view doubt);

/// Returns whether new parameters of an unfencing device must wait, because no `on` may run for this node. A restart
/// would stop the resources there for nothing, and its history would then hide the change.
[[nodiscard]] bool defers_device_changes(const Node& node);

/// Returns whether the copy may be active and requires fencing.
[[nodiscard]] bool uses_storage(const ClusterState& cluster, const ResourceHistory& copy);

/// Returns whether the copy must stop before its node gets the storage back. Another node may have written there, so
/// the copy's data may be stale.
[[nodiscard]] bool is_stale_copy(const ClusterState& cluster, const ResourceHistory& copy);

/// Returns whether the node has lost its record of which resources it runs.
[[nodiscard]] bool has_unknown_resources(const Node& node);

/// Returns whether a cleanup has erased the history of the instance on the node, although it may be active there.
[[nodiscard]] bool has_erased_history(const Node& node, const Instance& instance);

/// Returns whether the node may run resources for which its history has no entries. Unfencing waits for all its probes.
[[nodiscard]] bool may_run_any_resource(const Node& node);

/// Returns whether the history has a pending probe or an expired failure. Unfencing waits for the probe of that
/// resource. A node that has just booted has no entries.
[[nodiscard]] bool is_inconclusive(const ResourceHistory& history);

/// Returns whether the node may run a resource whose state only a probe can show.
[[nodiscard]] bool may_run_unknown_copy(const ClusterState& cluster, NodeIndex node);

}  // namespace relevo::scheduler

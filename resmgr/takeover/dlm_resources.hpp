// Finds the resources that run or use the distributed lock manager (DLM).
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::takeover {

/// What a primitive does with DLM.
enum class DlmRole : std::uint8_t {
  control_daemon,  ///< runs dlm_controld
  lvm_daemon,      ///< runs lvmlockd
  volume_group,    ///< activates a shared volume group
  file_system,     ///< mounts GFS2 or OCFS2
};
using DlmResources = std::map<scheduler::ResourceIndex, DlmRole>;

/// Returns a parameter of a primitive as the first node has it, or an empty string.
[[nodiscard]] std::string parameter_value(const scheduler::ClusterState& cluster, const scheduler::Resource& resource,
                                          std::string_view name);

/// Returns the primitives that run or use DLM. OCFS2 also has a cluster stack of its own, so it counts only if
/// dlm_controld is a resource.
[[nodiscard]] DlmResources dlm_resources(const scheduler::ClusterState& cluster);

/// Returns the IDs of the unmanaged resources on the node that run DLM, use it, or depend on a resource that does.
[[nodiscard]] std::vector<std::string> unmanaged_dlm_resources(const scheduler::ClusterState& cluster,
                                                               scheduler::NodeIndex node);

/// Returns whether the resources that are active on the node can account for all of its lockspaces.
/// The CIB does not have the name of a file system's lockspace, so those are only counted.
[[nodiscard]] bool resources_own_lockspaces(const scheduler::ClusterState& cluster, scheduler::NodeIndex node,
                                            const std::vector<std::string>& lockspaces);

}  // namespace relevo::takeover

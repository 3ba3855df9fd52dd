// The checks of the area `storage`: the settings of a host, outside the CIB, on which the cluster's resources depend.
#pragma once

#include <set>

#include "resmgr/doctor/facts.hpp"
#include "resmgr/doctor/host_view.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::doctor {

/// A resource that the checks examine. It owns its strings, so that a worker thread can keep it.
struct StorageResource {
  enum class Kind : std::uint8_t { drbd, file_system, volume_group, unit, dlm_daemon, gfs2 };
  Kind kind = Kind::drbd;
  std::string id, type;
  std::map<std::string, std::string> parameters;
  std::string provider{}, cluster_name{};
};

/// Returns the resources that may run on the node. It includes disabled resources, because the host acts on its own
/// settings in any case. A resource that uses DLM can have several entries, each of another kind.
[[nodiscard]] std::vector<StorageResource> plan_storage_checks(const scheduler::ClusterState& cluster,
                                                               scheduler::NodeIndex node);

/// Returns the IDs of the checks that examine the resource.
[[nodiscard]] std::set<std::string> checks_of(const StorageResource& resource);

/// Returns the problems of one resource on this host.
[[nodiscard]] std::vector<StorageProblem> check_storage(const HostView& host, const StorageResource& resource);

/// Returns a warning for each DRBD handler of the resource that uses Relevo's tools even while Pacemaker runs.
[[nodiscard]] std::vector<StorageProblem> check_handlers_under_pacemaker(const HostView& host,
                                                                         const StorageResource& resource);

/// The ID of the check that finds programs which would not run Relevo's tools.
constexpr const char* tools_check = "storage.tools";

}  // namespace relevo::doctor

// Runs the storage checks of `relevo doctor` against this host.
#pragma once

#include "cli/diagnosis/doctor/parallel.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/doctor/storage.hpp"

namespace relevo::cli::doctor {

/// Returns the access to this host's files and tools. A tool is killed after a few seconds.
[[nodiscard]] relevo::doctor::HostView local_host_view();

/// Returns the resources that the storage checks examine on the node. There are none if the CIB does not have the node.
[[nodiscard]] std::vector<relevo::doctor::StorageResource> storage_resources(const cib::Document& cib,
                                                                             const std::string& node);

/// Checks the resources on this host. A check that has not ended by the deadline causes a warning.
[[nodiscard]] std::vector<relevo::doctor::StorageProblem> gather_storage(
    const std::vector<relevo::doctor::StorageResource>& resources, Clock::time_point deadline);

}  // namespace relevo::cli::doctor

// The host checks for a cluster that uses the distributed lock manager (DLM). They have the ID `storage.dlm`.
#pragma once

#include "resmgr/doctor/storage.hpp"

namespace relevo::doctor {

/// Checks that dlm_controld is installed, and that it would load Relevo's libraries.
void check_dlm_daemon(const HostView& host, const StorageResource& resource, std::vector<StorageProblem>& out);
/// Checks that the lock table of a GFS2 file system names this cluster. It needs a device that is active on the host.
void check_lock_table(const HostView& host, const StorageResource& resource, std::vector<StorageProblem>& out);

}  // namespace relevo::doctor

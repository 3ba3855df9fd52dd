// Gathers the facts of this host for its comparison with other hosts. These functions need root.
#pragma once

#include "cli/diagnosis/doctor/publication.hpp"
#include "resmgr/doctor/certificates.hpp"

namespace relevo::cli::doctor {

/// Returns the routes, interfaces and accounts of this host, or nothing if the kernel does not list the routes.
[[nodiscard]] std::optional<relevo::doctor::HostInventory> read_host_inventory();

/// Returns the members `start.installed` and `inventory` of each resource. The deadline limits a hung file system too.
/// The package versions are included only if `starts` is set, because they are slow to query.
[[nodiscard]] std::map<std::string, relevo::doctor::ResourceFacts> read_resource_inventories(
    const io::Root& root, const LocalWork& work, const std::optional<StoredStarts>& starts, Clock::time_point deadline);

/// Returns the accounts that probably own the data of the resources on shared storage, with their IDs.
[[nodiscard]] relevo::doctor::AccountIds find_data_owners(const io::Root& root,
                                                          const std::vector<relevo::doctor::ResourceCheck>& resources,
                                                          const std::string& mount_point, Clock::time_point deadline);

/// Returns the access to the permanent files of this host, for a search for certificates. `mounts` must outlive it.
[[nodiscard]] relevo::doctor::CertificateHost certificate_host(const relevo::doctor::LocalMounts& mounts);

}  // namespace relevo::cli::doctor

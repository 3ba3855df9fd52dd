// Finds the files and packages on which the start of a resource depends.
#pragma once

#include <set>

#include "cli/diagnosis/doctor/parallel.hpp"
#include "resmgr/doctor/local_mounts.hpp"
#include "resmgr/doctor/work.hpp"

namespace relevo::cli::doctor {

/// Classifies the mounts of the host. `managed` has the mount points of the cluster's file systems.
[[nodiscard]] relevo::doctor::LocalMounts read_local_mounts(const std::vector<std::string>& managed);

/// Returns the programs and libraries that the running processes of the resource have loaded.
[[nodiscard]] std::vector<std::string> loaded_programs(const relevo::doctor::ResourceCheck& resource);

/// What a resource consists of. No path is on excluded storage.
struct ServiceFiles {
  std::set<std::string> paths;          ///< a change of any of them ends the evidence of a start; some may not exist
  std::set<std::string> configuration;  ///< the files that should be equal on all nodes
  std::map<std::string, std::string> packages;  ///< with their versions
  bool is_complete = true;
};
/// `loaded` is the result of loaded_programs() during the latest start.
[[nodiscard]] ServiceFiles find_service_files(const relevo::doctor::ResourceCheck& resource,
                                              const std::vector<std::string>& loaded,
                                              const relevo::doctor::LocalMounts& mounts, Clock::time_point deadline);

/// Returns whether relevo-local-files exempts a file from the comparison between nodes.
[[nodiscard]] bool may_differ(const relevo::doctor::ResourceCheck& resource, const std::string& path);
/// Returns the versions and digests that `relevo doctor` compares. A file may differ in the name and the addresses of
/// its node, which are in `own_names`.
[[nodiscard]] relevo::doctor::Installed describe_installed(const relevo::doctor::ResourceCheck& resource,
                                                           const ServiceFiles& files,
                                                           const std::vector<std::string>& own_names);

}  // namespace relevo::cli::doctor

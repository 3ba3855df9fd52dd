// Finds the files and packages on which the start of a resource depends.
#pragma once

#include <set>

#include "cli/diagnosis/doctor/parallel.hpp"
#include "common/io/root.hpp"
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
  std::set<std::string> named{};        ///< the other files that the units or parameters name, except those in /usr
  std::set<std::string> directories{};  ///< where the configuration probably looks for a relative path
  std::set<std::string> users{};        ///< the names or IDs of the accounts as which the units run
};
/// `loaded` is the result of loaded_programs() during the latest start.
[[nodiscard]] ServiceFiles find_service_files(const relevo::doctor::ResourceCheck& resource,
                                              const std::vector<std::string>& loaded,
                                              const relevo::doctor::LocalMounts& mounts, Clock::time_point deadline);

/// Does the same for a comparison of nodes. The result has no packages, and its member `paths` is incomplete.
/// It is much faster, because it queries the package manager only after a package has changed.
[[nodiscard]] ServiceFiles find_compared_files(const io::Root& root, const relevo::doctor::ResourceCheck& resource,
                                               const relevo::doctor::LocalMounts& mounts, Clock::time_point deadline);

/// Returns whether relevo-local-files exempts a file from the comparison between nodes.
[[nodiscard]] bool may_differ(const relevo::doctor::ResourceCheck& resource, const std::string& path);
/// Returns the digests of those files that must not differ. A file may differ in its comments, and in the name and the
/// addresses of its node, which are in `own_names`.
[[nodiscard]] relevo::doctor::FileDigests file_digests(const relevo::doctor::ResourceCheck& resource,
                                                       const std::set<std::string>& paths,
                                                       const std::vector<std::string>& own_names);

}  // namespace relevo::cli::doctor

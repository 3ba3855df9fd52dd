// Decides which file systems are known to belong to this node alone.
//
// An overlay keeps its lower file system mounted, even after the host has unmounted it. A trial start that used a
// shared disk could therefore let two nodes mount it. Anything in doubt is excluded.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "common/base/mount_table.hpp"

namespace relevo::doctor {

/// The facts of a host about its storage.
struct StorageView {
  std::vector<Mount> mounts;
  std::string fstab;
  std::vector<std::string> managed;  ///< the canonical mount points of the cluster's file systems
  /// Returns whether a block device is on a SAN, on the network or replicated.
  std::function<bool(const std::string& source)> is_remote;
};

/// The file systems outside /proc, /sys and /dev.
struct LocalMounts {
  std::vector<Mount> local;           ///< each after its parent; empty if the root file system is not local
  std::vector<std::string> excluded;  ///< the other mount points, including those that are not mounted now

  /// Returns whether a canonical path is on an excluded file system.
  [[nodiscard]] bool is_excluded(const std::string& path) const;
};

/// Classifies the visible mounts.
[[nodiscard]] LocalMounts find_local_mounts(const StorageView& host);

}  // namespace relevo::doctor

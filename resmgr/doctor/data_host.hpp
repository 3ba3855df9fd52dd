// Access to a host for the search for data. The caller supplies the functions, so the search performs no I/O.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "common/base/time.hpp"
#include "resmgr/doctor/local_mounts.hpp"
#include "resmgr/doctor/service_host.hpp"

namespace relevo::doctor {

/// What lstat() reports about a path.
struct PathStatus {
  enum class Kind : std::uint8_t { missing, file, directory, link, other };
  Kind kind = Kind::missing;
  WallTime modified{};
  std::string target{};  ///< of a link
};

/// The functions that reach the host, and its facts.
struct DataHost {
  ServiceHost service;
  std::function<PathStatus(const std::string& path)> examine;
  /// Returns the names of at most `limit` entries of a directory.
  std::function<std::vector<std::string>(const std::string& directory, std::size_t limit)> list;
  LocalMounts mounts;
  WallTime now{};
  WallTime monotonic_origin{};  ///< the time from which systemd's monotonic timestamps count
};

/// Returns the canonical form of an absolute path, which need not exist. Returns nothing if the path leads to storage
/// that is not local. It never accesses such storage, which could hang.
[[nodiscard]] std::optional<std::string> resolve_local_path(const DataHost& host, const std::string& path);

}  // namespace relevo::doctor

// A minimal FUSE file system that backs the loop devices of a lab. Each node has its own file for each shared disk, so
// that the disk can fail or hang for that node alone.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

namespace relevo::cli::lab {

/// The size of each shared disk in bytes.
inline constexpr std::uint64_t shared_disk_size = 64U << 20;

/// How a shared disk responds to one node.
enum class DiskState { working, failed, hung };

/// One file of the file system.
struct ServedDisk {
  std::string name;
  int content = -1;                  ///< the descriptor of the file that all nodes share
  std::function<DiskState()> state;  ///< called for each read and write
};

/// Answers the requests on the descriptor `fuse` until the file system is no longer in use.
void serve_disks(int fuse, const std::vector<ServedDisk>& disks);

}  // namespace relevo::cli::lab

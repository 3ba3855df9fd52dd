// Reads processes from /proc, for finding the agents of an earlier resource manager and the processes of services.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace relevo::resmgr {

/// The fields of /proc/PID/stat that identify a process and its relatives.
struct ProcessInfo {
  pid_t pid = 0, parent = 0, group = 0, session = 0;
  std::uint64_t start = 0;  ///< clock ticks after boot; tells two processes with the same pid apart
  bool has_exited = false;  ///< a zombie without any running thread
  bool is_kernel_thread = false;
  std::string name{};  ///< the command name, at most 15 bytes
};

/// Reads one process. Returns nothing if it does not exist.
[[nodiscard]] std::optional<ProcessInfo> read_process(pid_t pid);
/// Reads all processes. The result is not an atomic snapshot.
[[nodiscard]] std::vector<ProcessInfo> read_processes();
/// Returns the soft RLIMIT_LOCKS of a process. Returns nothing if it is unlimited or the process is gone.
[[nodiscard]] std::optional<std::uint64_t> read_lock_limit(pid_t pid);

}  // namespace relevo::resmgr

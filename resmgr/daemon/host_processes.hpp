// Collects the processes and PID files in which executor::find_main_processes() searches.
#pragma once

#include <string>
#include <vector>

#include "resmgr/executor/main_processes.hpp"

namespace relevo::resmgr {

/// Reads /proc, the given PID files, and the files `*.pid` in `run_directory` and its direct subdirectories.
///
/// Call it on a worker thread. It blocks if a process or a PID file is on a file system that hangs.
[[nodiscard]] executor::HostProcesses scan_host_processes(const std::string& run_directory,
                                                          std::vector<std::string> pid_files);

}  // namespace relevo::resmgr

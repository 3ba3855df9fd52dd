// Detects changes of files without reading them.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "common/io/root.hpp"

namespace relevo::cli {

/// Returns the sorted entries of a directory. Unlike a range loop, it does not throw if the directory vanishes.
[[nodiscard]] std::vector<std::filesystem::path> entries_of(const std::filesystem::path& directory);

/// Returns a text that changes when any file is written, even with the same content, or gets another owner or mode.
/// It also changes with the entries of any directory. Relevo's own drop-ins do not count.
[[nodiscard]] std::string stamp_of(const std::vector<std::string>& paths);

/// Returns the file that lists the paths on which this node's evidence of starts depends. relevo-hostd watches them.
[[nodiscard]] inline std::string watched_paths_file(const io::Root& root) { return root.state_dir() + "/starts.paths"; }

/// Returns the file in which a child process tells relevo-hostd about the next scheduled trial. It has the time at
/// which to look again, in seconds since 1970, or 0 if a trial is due. It is absent while nothing is pending.
[[nodiscard]] inline std::string next_trial_file(const io::Root& root) { return root.run_dir() + "/next-trial"; }

/// Returns the file that has this node's published reports about declared files. It is absent while there are none.
[[nodiscard]] inline std::string file_reports_file(const io::Root& root) { return root.run_dir() + "/file-reports"; }

}  // namespace relevo::cli

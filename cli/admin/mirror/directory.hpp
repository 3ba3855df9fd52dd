// Examines the data directory of a service, and copies it.
#pragma once

#include <string>

#include "cli/plans/mirror/protocol.hpp"

namespace relevo::cli::mirror {

/// Returns whether a file system is mounted on the path.
[[nodiscard]] bool is_mounted(const std::string& path);
/// Examines the directory. It leaves Directory::is_asserted unset. Only with `walks` does it read all entries.
[[nodiscard]] Directory examine_directory(const std::string& path, bool walks);
/// Fails if a process has a file in the directory open for writing.
Status check_no_writers(const std::string& path);

/// Copies the entries and the attributes of `source` into `target`, and prints the progress. A signal ends it.
Status copy_directory(const std::string& source, const std::string& target, std::uint64_t bytes);
/// Fails unless both have the same entries, with the same contents, owners, modes, times and extended attributes.
Status compare_directories(const std::string& source, const std::string& target, std::uint64_t bytes);

}  // namespace relevo::cli::mirror

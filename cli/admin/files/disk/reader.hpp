// Reads the declared files from the disk.
#pragma once

#include "cli/plans/files/tree.hpp"

namespace relevo::cli::files {

/// Reads all entries of a scope. A declared path that does not exist has none.
/// Errors: invalid, for a declared path with a link, a special file, a mount point, and as soon as a limit is exceeded.
Result<Snapshot> read_disk(const Scope& scope);
/// Reads until two readings agree, so that a program has finished writing. Errors: try_again.
Result<Snapshot> read_settled_disk(const Scope& scope);

/// Returns the sorted names in an open directory.
Result<Strings> names_in(int directory, const std::string& path);

}  // namespace relevo::cli::files

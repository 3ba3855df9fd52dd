// Compares the file of `relevo run` with this host, so that a standby reports a problem before it has to take over.
#pragma once

#include <vector>

#include "cli/plans/run/file.hpp"

namespace relevo::cli::run {

/// Returns a warning for each interface and each program of a check that this host lacks, and for each result of
/// run_file::unusable_settings().
[[nodiscard]] std::vector<UserMessage> host_warnings(const run_file::File& file);

}  // namespace relevo::cli::run

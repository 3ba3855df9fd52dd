// Runs the checks of `relevo doctor` on all hosts.
#pragma once

#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "common/base/result.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::doctor {

/// Returns the output of `relevo doctor --json`. For a user other than root, relevo-hostd runs the checks.
///
/// `only` is empty, or is the ID of a check or an area. Each host publishes the results of its takeover checks if it
/// can. With `record`, it makes those checks with any selection, and must publish them.
/// Errors: invalid, permission; try_again, if a host cannot publish; those of relevo-hostd.
Result<nlohmann::json> run_checks(const io::Root& root, const std::string& only = {}, bool record = false);

/// Runs all checks, and returns the IDs of those that have a FAIL.
Result<std::vector<std::string>> failed_checks(const io::Root& root);

}  // namespace relevo::cli::doctor

// The `pcs cluster` commands that work on the configuration, such as cib, cib-push, edit and verify.
// The commands that start and stop daemons are in cli/commands/cluster.
#pragma once

#include <string>

#include "cli/compat/pcs/arguments.hpp"
#include "common/base/result.hpp"

namespace relevo::cli::pcs {

/// Returns whether the arguments after `cluster` are for cluster_command().
[[nodiscard]] bool handles_cluster_command(const std::vector<std::string>& args);
Status cluster_command(Arguments arguments);

/// Returns the difference from `before` to `after` as operations on `target`, which may have other changes.
/// The status sections and the version numbers are ignored.
Result<std::vector<cib::Operation>> patch_between(const cib::Document& before, const cib::Document& after,
                                                  const cib::Document& target);

}  // namespace relevo::cli::pcs

// Prints the differences between a manifest and the cluster, and their effect on resources.
#pragma once

#include "cli/session/session.hpp"
#include "resmgr/manifest/manifest.hpp"

namespace relevo::cli::apply_commands {

/// Prints the differences. `with_authors` adds the last change of each from the history of a running cluster.
void print_differences(session::Session& session, const std::string& file, const manifest::ApplyPlan& plan,
                       bool with_authors);
/// Names the objects that only --prune would remove.
void print_unlisted(const manifest::ApplyPlan& plan);

/// Prints what would start, stop or move, and the downtime. Returns whether anything would stop.
Result<bool> print_forecast(const session::Session& session, const manifest::ApplyPlan& plan);

}  // namespace relevo::cli::apply_commands

// Applies an import plan: runs the preflight checks on all nodes, stops keepalived where it still runs, and starts
// the virtual IPs as cluster resources.
#pragma once

#include <string>

#include "cli/import/keepalived/plan.hpp"
#include "cli/session/session.hpp"

namespace relevo::cli::keepalived {

/// The command-line options of `relevo import keepalived`.
struct ImportOptions {
  bool dry_run = false, as_json = false, checks_decide = false, take_over = false;
  session::CibSource target;  ///< the live cluster, or the CIB file given with --file
};

/// Prints the final message `message`, or with --json the whole plan. Returns the exit code for success.
int finish_import(const ImportPlan& plan, const ImportOptions& settings, bool changed, const std::string& message);
/// Applies the plan to the cluster or CIB file and prints the result. Returns the exit code.
int apply_import(session::Session& session, ImportPlan plan, const ImportOptions& settings);

}  // namespace relevo::cli::keepalived

// Applies an import plan: runs the preflight checks on all nodes, stops keepalived where it still runs, and starts
// the virtual IPs as cluster resources.
#pragma once

#include <string>

#include "cli/access/session.hpp"
#include "cli/keepalived/plan.hpp"

namespace relevo::cli::keepalived {

/// The command-line options of `relevo import keepalived`.
struct Wishes {
  bool only_plan = false, as_json = false, checks_decide = false, take_over = false;
  access::Place place;  ///< the live cluster, or the CIB file given with --file
};

/// Prints the final message `last_words`, or with --json the whole plan. Returns the exit code for success.
int finish(const Plan& plan, const Wishes& wishes, bool changed, const std::string& last_words);
/// Applies the plan to the cluster or CIB file and prints the result. Returns the exit code.
int carry_out(access::Session& session, Plan plan, const Wishes& wishes);

}  // namespace relevo::cli::keepalived

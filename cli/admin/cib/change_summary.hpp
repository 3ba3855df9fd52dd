// Prints a summary after an interactive change: which resources moved, how long that took, and how to undo it.
// Scripts get no summary.
#pragma once

#include <chrono>

#include "cli/admin/cib/edit_options.hpp"
#include "resmgr/edit/moves.hpp"

namespace relevo::cli::cib_admin {

/// Reports the effect of one change. Construct it before the commit and call print() afterwards.
class ChangeSummary {
 public:
  /// Records where resources run. The report is disabled for a CIB file, with --plan, --json or --wait, and if
  /// standard output or standard error is not a terminal.
  ChangeSummary(session::Session& session, const EditOptions& options);
  /// Waits up to 5 s for the cluster to become idle, and prints the summary.
  void print();

 private:
  session::Session* session_ = nullptr;  ///< null if the report is disabled
  edit::ResourceLocations before_;
  std::chrono::steady_clock::time_point start_time_;
};

}  // namespace relevo::cli::cib_admin

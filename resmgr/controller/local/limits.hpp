// The last guard against two active instances: checks a start or promote against the replicated state before it runs.
//
// It deliberately shares no code with the scheduler, whose mistakes it is there to catch. It counts only what the
// history shows beyond doubt, so it never refuses a correct plan.
#pragma once

#include <optional>
#include <string>

#include "resmgr/controller/replica/history_index.hpp"
#include "resmgr/controller/replica/messages.hpp"

namespace relevo::controller {

/// The instances of a resource that conflict with a requested start or promote.
struct LimitViolation {
  std::string nodes;  ///< where the resource is or may be active (or promoted), separated by commas
  /// A probe has found it there. That result may have been ordered after the plan was made, so it is not a bug.
  bool found_by_probe = false;
  /// A stop has failed there. A repeated stop can fail after the DC has acted on the success of the first one.
  bool has_failed_stop = false;
};

/// Returns what the request would conflict with: another instance of a primitive, `clone-max` or `promoted-max`.
[[nodiscard]] std::optional<LimitViolation> find_limit_violation(HistoryView history, const OpRequest& request);

}  // namespace relevo::controller

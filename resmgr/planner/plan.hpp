// The placements of a scheduler::Plan, with names in place of table indexes, for the previews of the commands.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "common/base/time.hpp"
#include "common/message/message.hpp"
#include "resmgr/scheduler/plan.hpp"

namespace relevo::planner {

/// The outcome for a primitive or a clone instance: one line of the transition summary.
struct Placement {
  std::string resource;
  std::string from;  ///< The current node, or empty.
  std::string to;    ///< The assigned node, or empty.
  scheduler::Verdict verdict = scheduler::Verdict::leave;
  UserMessage reason;                  ///< The reason as a short phrase. It can be empty.
  bool blocked = false;                ///< The change is wanted but is not executed in this plan.
  UserMessage details{};               ///< The nodes and roles: `n1 -> n2`, `Unpromoted -> Promoted n1`.
  std::vector<std::string> parents{};  ///< The groups, clones and bundles that contain it, innermost first.
  scheduler::HoldKind hold = scheduler::HoldKind::none;  ///< The kind of hold that blocks the change.
};

/// The result of one scheduler run.
struct Plan {
  std::vector<Placement> placements;  ///< One per instance, including those that do not change.
  std::vector<UserMessage> warnings;
  std::optional<WallTime> recheck_at;  ///< When the plan may change without any change to the CIB.
};

}  // namespace relevo::planner

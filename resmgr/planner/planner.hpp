// The entry point that the controller uses to plan a transition. It runs the scheduler and returns the result in
// executable form. It is a pure function of its arguments.
#pragma once

#include <chrono>
#include <map>
#include <set>
#include <string>

#include "common/base/result.hpp"
#include "common/base/time.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/planner/plan.hpp"

namespace relevo::planner {

/// Why a node cannot be fenced now.
struct FencingBlocker {
  UserMessage why;
  UserMessage advice{};  ///< A sentence that tells the administrator what to do. It can be empty.
};

/// Inputs that are not part of the CIB.
struct PlanOptions {
  /// The names of lost nodes that have not been fenced and whose guard time has not expired. They are not fenced yet,
  /// and resources that may be active on them do not start elsewhere.
  std::set<std::string> guarded_nodes;
  /// The nodes that cannot be fenced now, by name.
  std::map<std::string, FencingBlocker> fencing_blockers{};
  /// The offset of local time from UTC. Date rules are evaluated in local time.
  std::chrono::seconds utc_offset{0};
};

/// Plans one transition. An action that cannot be executed is included, marked as not runnable, with the reason.
/// The function never returns an error. Invalid values in the CIB are ignored and reported in Plan::warnings.
Result<Plan> plan(const cib::Document& document, WallTime now, const PlanOptions& options = {});

}  // namespace relevo::planner

// What a change would do, before it is made: the plans of two CIBs side by side.
#pragma once

#include <string>

#include "common/base/result.hpp"
#include "common/base/time.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/model/holds.hpp"
#include "resmgr/planner/plan.hpp"

namespace relevo::status {

/// Describes the change of one instance with its reason, such as `move VIP from n1 to n2  (n1 is in standby)`.
[[nodiscard]] UserMessage placement_message(const planner::Placement& placement);

/// One line a resource that the change would start, stop, move or restart, with the reason; "nothing would move" else.
/// For a running cluster, pass the `holds` of its snapshot.
Result<std::string> plan_difference(const cib::Document& before, const cib::Document& after, WallTime now,
                                    const model::Holds& holds = {});

}  // namespace relevo::status

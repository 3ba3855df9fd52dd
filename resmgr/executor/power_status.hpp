// Decides whether a fence agent's `status` proves that a node has no power.
//
// The cluster recovers a node's resources without fencing it when it has this proof. A wrong proof runs a resource
// twice, and a missing proof only costs time. Every doubt therefore counts as no proof.
#pragma once

#include <string_view>

#include "common/base/result.hpp"
#include "resmgr/executor/core.hpp"

namespace relevo::executor {

/// Returns whether the call's meta attribute `purpose` has this value.
[[nodiscard]] bool has_purpose(const Operation& op, std::string_view purpose);

/// Checks that this device, as it is configured, reports the power state of the call's target. Errors: why it may not.
Status check_reports_power(const Operation& op, const FenceAgent& agent);

/// Returns whether a run of `status` reported "off" and nothing else.
///
/// Exit code 2 is not enough: shells, Python and argument parsers also exit with 2 on an error.
[[nodiscard]] bool reports_off(const ChildDone& done);

/// Marks the result of a power check as proof that the target is off.
void mark_power_off(OperationResult& result);

}  // namespace relevo::executor

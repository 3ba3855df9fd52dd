// Text that several kinds of explanation share: names for roles, node states, score causes, verdicts and actions.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"
#include "resmgr/scheduler/plan.hpp"
#include "resmgr/scheduler/scores/score_log.hpp"

namespace relevo::explain {

/// Returns forecast::role_name() as a message.
[[nodiscard]] UserMessage role_message(scheduler::Role role);
/// Returns why a node can run no resources, such as `is in standby`.
[[nodiscard]] UserMessage unusable(const scheduler::Node& node);
/// Returns the category of a score contribution, such as `colocation`. Scripts may rely on these names.
[[nodiscard]] std::string_view cause_name(scheduler::ScoreCause cause);
/// Describes the planned change: `it moves from n1 to n2`, `it stops on n1 (due to node availability)`.
/// A blocked start or promotion is reported as blocked, with the reason, and never as a change.
[[nodiscard]] UserMessage describe_change(const scheduler::Plan& plan, const scheduler::Placement& placement);
/// Returns the operation key and the node, such as `db_start_0 on n1`.
[[nodiscard]] UserMessage action_name(const scheduler::Plan& plan, const scheduler::Action& action);
/// Returns why an action cannot run: its own reason, or else the nearest reason along its unrunnable dependencies.
[[nodiscard]] UserMessage blocked_reason(const scheduler::Plan& plan, const scheduler::Action& action);

}  // namespace relevo::explain

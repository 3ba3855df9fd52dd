// Builds executor operations, with transition keys in Pacemaker's format, and fence requests from plan actions.
#include "resmgr/controller/action_requests.hpp"

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "resmgr/controller/replica/history.hpp"
#include "resmgr/model/placement_reason.hpp"

namespace relevo::controller {
namespace {

/// Returns the task name. The three special tasks run no agent, and take effect when their request is ordered.
std::string task_of(const planner::Action& action) {
  switch (action.kind) {
    case planner::ActionKind::cancel:
      return "cancel";
    case planner::ActionKind::clear_failures:
      return std::string(clear_failures_task);
    case planner::ActionKind::delete_history:
      return std::string(forget_task);
    default:
      return action.task;
  }
}

}  // namespace

executor::Operation operation_of(const transition::Firing& firing, NodeId origin, std::uint64_t lineage) {
  const auto& action = firing.action;
  executor::Operation op;
  op.resource = action.resource;
  op.klass = action.klass;
  op.provider = action.provider;
  op.type = action.type;
  op.task = task_of(action);
  op.interval = action.interval;
  op.timeout = action.timeout;
  op.start_delay = action.start_delay;
  op.parameters = action.parameters;
  op.meta = action.meta;
  if (!action.placement_reason.empty()) op.meta[model::placement_reason_attribute] = action.placement_reason;
  op.expected_rc = action.expected_rc;
  op.transition_key = fmt::format("{}{:08x}-0000-4000-8000-{:012x}", transition::key_of(firing), origin.value,
                                  lineage & 0xffffffffffffU);
  return op;
}

FenceRequest fence_request_of(const planner::Action& action, const std::string& origin, WallTime at) {
  const auto meta = [&](const std::string& name) {
    const auto found = action.meta.find(name);
    return found == action.meta.end() ? std::string() : found->second;
  };
  FenceRequest request;
  request.order.node = action.node;
  request.order.action = meta("stonith_action");
  request.order.client = "relevo-resmgrd";
  request.order.delay = parse_duration(meta("priority_fencing_delay")).value_or(std::chrono::milliseconds(0));
  request.origin = origin;
  request.at = at;
  request.reason = action.reason.text();
  return request;
}

}  // namespace relevo::controller

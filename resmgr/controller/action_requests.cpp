// Builds executor operations, with transition keys in Pacemaker's format, and fence requests from plan actions.
#include "resmgr/controller/action_requests.hpp"

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "resmgr/controller/replica/history.hpp"

namespace relevo::controller {
namespace {

/// Returns the task name. A cancel and the two special tasks run no agent, and take effect when their request is
/// ordered.
std::string task_of(const transition::ActionRef& action) {
  switch (action->task) {
    case scheduler::Task::clear_failures:
      return std::string(clear_failures_task);
    case scheduler::Task::forget:
      return std::string(forget_task);
    default:
      return std::string(action.operation());
  }
}

}  // namespace

executor::Operation operation_of(const transition::Firing& firing, NodeId origin, std::uint64_t lineage) {
  const auto& action = firing.action;
  executor::Operation op;
  op.resource = action.resource().name;
  op.klass = action.resource().standard;
  op.provider = action.resource().provider;
  op.type = action.resource().type;
  op.task = task_of(action);
  op.interval = action->interval;
  op.timeout = action->timeout;
  op.start_delay = action->start_delay;
  auto attributes = action.attributes();
  op.parameters = std::move(attributes.parameters);
  op.meta = std::move(attributes.meta);
  op.expected_rc = action->expected_rc;
  op.transition_key = fmt::format("{}{:08x}-0000-4000-8000-{:012x}", transition::key_of(firing), origin.value,
                                  lineage & 0xffffffffffffU);
  return op;
}

FenceRequest fence_request_of(const transition::ActionRef& action, const std::string& origin, WallTime at) {
  auto meta = action.attributes().meta;
  FenceRequest request;
  request.order.node = action.node();
  request.order.action = meta["stonith_action"];
  request.order.client = "relevo-resmgrd";
  request.order.delay = parse_duration(meta["priority_fencing_delay"]).value_or(std::chrono::milliseconds(0));
  request.origin = origin;
  request.at = at;
  request.reason = action.reason().text();
  return request;
}

}  // namespace relevo::controller

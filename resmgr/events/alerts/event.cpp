// Fills in the variables of node, fencing, resource and attribute events.
#include "resmgr/events/alerts/event.hpp"

#include <fmt/format.h>

#include "resmgr/model/agent_result.hpp"
#include "resmgr/model/ocf.hpp"

namespace relevo::alerts {
namespace {

/// Returns the name of the exit code, such as `not running`. After a timeout, or if the agent could not be reached or
/// is not installed, returns the name of the operation status instead.
std::string_view outcome(const executor::OperationResult& result) {
  using model::OpStatus;
  const bool has_ended = result.status != OpStatus::timeout && result.status < OpStatus::not_connected;
  return has_ended ? model::agent_result(result.rc) : model::status_text(static_cast<int>(result.status));
}

}  // namespace

Event node_event(const NodeRef& node, bool is_member) {
  return {
      Kind::node,
      {{"node", std::string(node.name)}, {"nodeid", std::string(node.id)}, {"desc", is_member ? "member" : "lost"}}};
}

Event fencing_event(const model::Fence& fence) {
  const bool succeeded = fence.state == model::FenceState::success;
  return {Kind::fencing,
          {{"node", fence.target},
           {"task", "st_notify_fence"},  // Pacemaker's value for every action; `desc` names the action
           {"rc", succeeded ? "0" : "1"},
           {"desc", fmt::format("Operation {} of {} by {} for {}@{}: {}", fence.action, fence.target,
                                fence.delegate.empty() ? "nobody" : fence.delegate, fence.client, fence.origin,
                                succeeded ? "OK" : fence.reason)}}};
}

Event resource_event(std::string_view node, const executor::OperationResult& result) {
  const auto& op = result.operation;
  const auto number = [](auto value) { return fmt::format("{}", value); };
  return {Kind::resource,
          {{"node", std::string(node)},
           {"rsc", op.resource},
           {"task", op.task},
           {"interval", number(op.interval.count())},
           {"rc", number(result.rc)},
           {"target_rc", number(op.expected_rc)},
           {"status", number(static_cast<int>(result.status))},
           {"exec_time", number(result.exec_time.count())},
           {"desc", std::string(outcome(result))}}};
}

Event attribute_event(const NodeRef& node, std::string_view name, std::string_view value) {
  return {Kind::attribute,
          {{"node", std::string(node.name)},
           {"nodeid", std::string(node.id)},
           {"attribute_name", std::string(name)},
           {"attribute_value", std::string(value)}}};
}

}  // namespace relevo::alerts

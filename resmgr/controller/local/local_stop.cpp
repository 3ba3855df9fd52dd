// Drives a transition engine for the local stop, and enforces the deadline for virtual IPs.
#include "resmgr/controller/local/local_stop.hpp"

#include "resmgr/controller/action_requests.hpp"
#include "resmgr/model/address_agent.hpp"
#include "resmgr/model/ocf.hpp"
#include "resmgr/scheduler/plan_lookup.hpp"

namespace relevo::controller {
namespace {

/// Returns whether the action stops a virtual IP. An address must never be on two nodes, and it can be removed quickly.
bool is_address_stop(const transition::ActionRef& action) {
  const auto& agent = action.resource();
  return action->task == scheduler::Task::stop && model::is_address_agent(agent.standard, agent.provider, agent.type);
}

}  // namespace

void LocalStop::begin(scheduler::Plan plan, std::optional<Instant> address_deadline) {
  for (const auto& action : plan.actions)
    if (scheduler::runs_agent(action.task)) node_ = scheduler::node_name(plan, action.node);  // the same for all
  engine_.clear();
  engine_.set_plan(std::move(plan), {});
  address_deadline_ = address_deadline;
}

std::vector<Execute> LocalStop::next(Instant now) {
  auto firings = engine_.fire(now);
  if (address_deadline_ && now >= *address_deadline_) {
    address_deadline_.reset();
    addresses_due_ = true;
    for (auto& early : engine_.fire_early(is_address_stop, now)) firings.push_back(std::move(early));
  }
  std::vector<Execute> commands;
  commands.reserve(firings.size());
  // An urgent operation kills or drops the other operations of its resource, so a hung monitor cannot delay the stop.
  // Notifications are not urgent, because a resource can have several and none may be dropped.
  for (const auto& firing : firings) {
    commands.push_back({operation_of(firing, NodeId(0), 0), firing.action->task != scheduler::Task::notify});
    commands.back().operation.start_delay = {};  // the other nodes take over without waiting for it
  }
  return commands;
}

void LocalStop::on_result(const executor::OperationResult& result) {
  const auto& op = result.operation;
  const bool executed = result.status != model::OpStatus::cancelled;
  engine_.on_result(op.resource, node_, op.task, op.interval, result.rc, executed, op.transition_key);
}

}  // namespace relevo::controller

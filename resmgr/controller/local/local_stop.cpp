// Drives a transition engine for the local stop, and enforces the deadline for virtual IPs.
#include "resmgr/controller/local/local_stop.hpp"

#include "resmgr/controller/action_requests.hpp"
#include "resmgr/model/ocf.hpp"

namespace relevo::controller {
namespace {

/// Returns whether the action stops a virtual IP. An address must never be on two nodes, and it can be removed quickly.
bool is_address_stop(const planner::Action& action) {
  return action.task == "stop" && action.klass == "ocf" && action.provider == "heartbeat" &&
         action.type.starts_with("IPaddr");
}

}  // namespace

void LocalStop::begin(const planner::Plan& plan, std::optional<Instant> address_deadline) {
  engine_.clear();
  engine_.set_plan(plan, {});
  for (const auto& action : plan.actions)
    if (action.kind == planner::ActionKind::resource) node_ = action.node;  // the same for all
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
    commands.push_back({operation_of(firing, NodeId(0), 0), firing.action.task != "notify"});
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

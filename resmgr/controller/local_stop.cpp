// Drives a transition engine for the local stop, and enforces the deadline for virtual IPs.
#include "resmgr/controller/local_stop.hpp"

#include "resmgr/controller/orders.hpp"

namespace relevo::controller {
namespace {

/// Returns whether the action stops a virtual IP. An address must never be on two nodes, and it can be removed quickly.
bool is_address(const planner::Action& action) {
  return action.task == "stop" && action.klass == "ocf" && action.provider == "heartbeat" &&
         action.type.starts_with("IPaddr");
}

}  // namespace

void LocalStop::begin(const planner::Plan& plan, std::optional<Instant> addresses_until) {
  engine_.clear();
  engine_.set_plan(plan, {});
  for (const auto& action : plan.actions)
    if (action.kind == planner::ActionKind::resource) node_ = action.node;  // the same for all
  addresses_until_ = addresses_until;
}

std::vector<Execute> LocalStop::next(Instant now) {
  auto firings = engine_.fire(now);
  if (addresses_until_ && now >= *addresses_until_) {
    addresses_until_.reset();
    addresses_due_ = true;
    for (auto& early : engine_.fire_early(is_address, now)) firings.push_back(std::move(early));
  }
  std::vector<Execute> orders;
  orders.reserve(firings.size());
  // An urgent operation kills or drops the other operations of its resource, so a hung monitor cannot delay the stop.
  // Notifications are not urgent, because a resource can have several and none may be dropped.
  for (const auto& firing : firings)
    orders.push_back({operation_of(firing, NodeId(0), 0), firing.action.task != "notify"});
  return orders;
}

void LocalStop::on_result(const executor::OperationResult& result) {
  const auto& op = result.operation;
  const bool executed = result.status != executor::OpStatus::cancelled;
  engine_.on_result(op.resource, node_, op.task, op.interval, result.rc, executed, op.transition_key);
}

}  // namespace relevo::controller

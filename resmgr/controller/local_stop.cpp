// See local_stop.hpp.
#include "resmgr/controller/local_stop.hpp"

#include "resmgr/controller/orders.hpp"

namespace relevo::controller {
namespace {

/// It is used by one host at a time, and taken away in a moment.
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
  // Of notifications there may be several, and none may be lost: they take their turn.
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

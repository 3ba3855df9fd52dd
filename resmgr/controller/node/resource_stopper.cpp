// Plans each attempt of a local stop and passes its operations to the executor.
#include "resmgr/controller/node/resource_stopper.hpp"

#include <utility>

#include "common/message/codes/event.hpp"
#include "resmgr/controller/replica/history.hpp"
#include "resmgr/model/ocf.hpp"

namespace relevo::controller {
namespace {
/// The minimum time between two attempts of the local stop.
constexpr auto stop_retry_interval = std::chrono::seconds(2);
}  // namespace

void ResourceStopper::advance(const UserMessage& why, bool is_cut_off, const NodeView& node, LocalHistory& history,
                              Turn& turn) {
  const bool first = !attempt_began_;
  if (first) {
    turn.out.unmanaged = node.unmanaged;  // the daemon must know which addresses to keep before it drops the others
    turn.say(Level::warning, msg::event::stopping_all_resources(why));
  }
  // The stop is repeated for as long as a resource may be active, but never while an operation is still running.
  const bool is_retry =
      !first && attempt_.is_finished() && history.is_quiet() && turn.now >= *attempt_began_ + stop_retry_interval;
  if (is_retry)
    for (const auto& active : history.actives())
      if (!node.unmanaged.contains(active.resource))
        turn.say(Level::warning, msg::event::stop_retried(active.resource));
  if (first || is_retry) {
    attempt_began_ = turn.now;
    // The other nodes start the addresses after the guard time. Removing them after half of it leaves a margin.
    const auto address_deadline = is_cut_off ? std::optional(turn.now + node.replica.guard_time() / 2) : std::nullopt;
    // Only the first attempt demotes, so that a failing demotion cannot block the stop.
    attempt_.begin(plan_local_stop(node.local_view(turn.wall), node.unmanaged, ++attempts_ == 1), address_deadline);
  }
  for (auto& command : attempt_.next(turn.now)) {
    // If a DC has already requested the same operation, the executor expedites that one and reports a single result.
    // It must therefore not be recorded a second time.
    if (!history.is_in_flight(command.operation.resource, command.operation.task)) {
      history.began(command.operation, turn.wall);
      // The node may be rejoining. A DC that did not know of the stop would start a monitor, which would fail.
      if (node.membership.has_sent_hello() && command.operation.task != "notify")
        node.send(OpResult{node.name(), pending(command.operation, turn.wall)}, turn);
    }
    turn.out.commands.emplace_back(std::move(command));
  }
  if (attempt_.take_addresses_due()) turn.out.drop_addresses = true;
}

bool ResourceStopper::is_obsolete_monitor(const executor::Operation& operation, const NodeView& node) const {
  return has_begun() && operation.interval.count() > 0 && operation.expected_rc != model::ocf_not_running &&
         !node.unmanaged.contains(operation.resource) && node.local.running(operation.resource) == nullptr;
}

void ResourceStopper::cancel(const NodeView& node, Turn& turn) {
  if (!attempt_began_) return;
  // The node is back in contact during its local stop. The other nodes may still have declared it lost, and will then
  // soon start the addresses that its agents have not removed yet.
  if (node.has_to_stop()) turn.out.drop_addresses = true;
  attempt_began_.reset();
  attempts_ = 0;  // a later shutdown must make its own attempts
}

}  // namespace relevo::controller

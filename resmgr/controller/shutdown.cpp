// Stops this node's resources when the node is cut off or shuts down, and decides when the process may exit.
// Resources that are unmanaged or in maintenance mode keep running in both cases.
#include "common/message/codes/controller.hpp"
#include "common/message/codes/event.hpp"
#include "resmgr/controller/impl.hpp"
#include "resmgr/controller/replica/history.hpp"

namespace relevo::controller {
namespace {
/// The minimum time between two attempts of the local stop.
constexpr auto stop_retry_interval = std::chrono::seconds(2);
/// A shutdown gives up after this many failed attempts of the local stop.
constexpr int max_stop_attempts = 3;
}  // namespace

LocalView Controller::Impl::local_view(const Turn& turn) const {
  return {replica.cib(), name, local.actives(), turn.wall, leader.utc_offset(), !in_safe_mode()};
}

void Controller::Impl::update_local_state(Turn& turn) {
  const bool changed = local.take_changed();
  if (changed) turn.out.remember = local.actives();
  const std::pair configuration(replica.lineage(), on_disk(replica.cib().version()));
  // Finding the unmanaged resources evaluates the configuration, so safe mode keeps the previous process's result.
  if (!in_safe_mode() && (changed || judged != configuration)) {
    judged = configuration;
    auto found = unmanaged_resources(local_view(turn));
    if (std::exchange(unmanaged, found) != found) unmanaged_told = false;
  }
  if (synced && !std::exchange(unmanaged_told, true)) turn.out.unmanaged = unmanaged;
}

void Controller::Impl::stop_if_cut_off(Turn& turn) {
  if (!is_cut_off(turn.now)) {
    if (shutdown_since || !stopping_since) return;
    // The node is back in contact during its local stop. The other nodes may still have declared it lost, and will then
    // soon start the addresses that its agents have not removed yet.
    if (has_to_stop()) turn.out.drop_addresses = true;
    stopping_since.reset();
    return;
  }
  if (has_to_stop()) stop_local_resources(cut_off_reason(), turn);
}

void Controller::Impl::stop_local_resources(const UserMessage& why, Turn& turn) {
  const bool first = !stopping_since;
  if (first) {
    stop_rounds = 0;
    turn.out.unmanaged = unmanaged;  // the daemon must know which addresses to keep before it drops the others
    turn.say(Level::warning, msg::event::stopping_all_resources(why));
  }
  // The stop is repeated for as long as a resource may be active, but never while an operation is still running.
  const bool is_retry =
      !first && own_stop.is_finished() && local.is_quiet() && turn.now >= *stopping_since + stop_retry_interval;
  if (is_retry)
    for (const auto& active : local.actives())
      if (!unmanaged.contains(active.resource)) turn.say(Level::warning, msg::event::stop_retried(active.resource));
  if (first || is_retry) {
    stopping_since = turn.now;
    // The other nodes start the addresses after the guard time. Removing them after half of it leaves a margin.
    const auto address_deadline =
        is_cut_off(turn.now) ? std::optional(turn.now + replica.guard_time() / 2) : std::nullopt;
    // Only the first attempt demotes, so that a failing demotion cannot block the stop.
    own_stop.begin(plan_local_stop(local_view(turn), unmanaged, ++stop_rounds == 1), address_deadline);
  }
  for (auto& command : own_stop.next(turn.now)) {
    // If a DC has already requested the same operation, the executor expedites that one and reports a single result.
    // It must therefore not be recorded a second time.
    if (!local.is_in_flight(command.operation.resource, command.operation.task)) {
      local.began(command.operation, turn.wall);
      // The node may be rejoining. A DC that did not know of the stop would start a monitor, which would fail.
      if (spoken && command.operation.task != "notify")
        send(OpResult{name, pending(command.operation, turn.wall)}, turn);
    }
    turn.out.commands.emplace_back(std::move(command));
  }
  if (own_stop.take_addresses_due()) turn.out.drop_addresses = true;
}

void Controller::Impl::advance_shutdown(Turn& turn) {
  if (!shutdown_since || left) return;
  // The DC normally moves the resources, because only its plan honors constraints that involve other nodes.
  const bool can_hand_over = connected && synced && replica.may_act() && !is_dc_in_safe_mode();
  const bool is_announced = can_hand_over && replica.is_shutting_down(self);
  if (can_hand_over && !is_announced && !std::exchange(shutdown_announced, true))
    send(NodeShutdown{self, turn.wall}, turn);
  const bool has_resources = has_to_stop();
  // If the DC is idle while a resource is still active here, the stop has failed.
  const bool dc_stop_failed = is_announced && replica.is_idle();
  // A sync is short, so the node waits for it. The DC then moves the resources in the correct cluster-wide order.
  const bool is_syncing = connected && was_synced && round.is_active() && replica.quorum().quorate;
  if (has_resources && ((!can_hand_over && !is_syncing) || dc_stop_failed || stopping_since))
    stop_local_resources(
        can_hand_over ? msg::controller::stop_by_cluster_failed() : msg::controller::stop_no_other_node(), turn);
  // The node leaves only after its results have been ordered. Otherwise its history would still show them as pending.
  const bool recorded = !is_announced || !has_pending(replica.cib(), replica.uuid_of(self));
  // The node also waits for a fence device that it has called. Its successor would not know what the device has done,
  // and would call it again.
  const bool is_fencing = can_hand_over && (fencing.has_called_device(replica) || local_fence_calls.has_open_calls());
  const bool is_drained =
      !has_resources && local.is_quiet() && recorded && !is_fencing && (is_announced || !can_hand_over);
  const bool out_of_attempts =
      has_resources && stop_rounds >= max_stop_attempts && own_stop.is_finished() && local.is_quiet();
  const bool timed_out = turn.now > *shutdown_since + replica.option("shutdown-escalation");
  if (!is_drained && !out_of_attempts && !timed_out) return;
  left = true;
  turn.out.leave = joined;
  turn.out.exit = true;
  turn.out.was_fenced = was_fenced;
  // These resources stay in the node's history, so the DC does not start them elsewhere (blocked_starts.hpp).
  for (const auto& active : local.actives()) {
    if (unmanaged.contains(active.resource)) continue;
    turn.out.left_running.push_back(active.resource);
    turn.say(Level::error,
             msg::event::resource_left_active(active.resource, timed_out ? msg::controller::shutdown_timed_out()
                                                                         : msg::controller::stop_keeps_failing()));
  }
  turn.say(Level::notice, msg::event::leaving());
}

}  // namespace relevo::controller

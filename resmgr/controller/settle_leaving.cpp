// The ways in which this node gives up what it runs: cut off, or asked to leave. What is not the cluster's to touch
// stays as it is in all of them.
#include "resmgr/controller/history.hpp"
#include "resmgr/controller/impl.hpp"

namespace relevo::controller {
namespace {
constexpr auto stop_again_after = std::chrono::seconds(2);
/// A stop that ends with an error so often in a row will not work by being called again.
constexpr int enough_rounds = 3;
}  // namespace

LocalView Controller::Impl::local_view(const Turn& turn) const {
  return {replica.cib(), name, local.actives(), turn.wall, leader.utc_offset(), !in_safe_mode()};
}

void Controller::Impl::watch_local(Turn& turn) {
  const bool changed = local.take_changed();
  if (changed) turn.out.remember = local.actives();
  const std::pair configuration(replica.lineage(), on_disk(replica.cib().version()));
  // In safe mode the previous process's answer stays in force.
  if (!in_safe_mode() && (changed || judged != configuration)) {
    judged = configuration;
    auto found = unmanaged_of(local_view(turn));
    if (std::exchange(unmanaged, found) != found) unmanaged_told = false;
  }
  if (synced && !std::exchange(unmanaged_told, true)) turn.out.unmanaged = unmanaged;
}

void Controller::Impl::watch_cut(Turn& turn) {
  if (!is_cut_off(turn.now)) {
    if (shutdown_since || !stopping_since) return;
    // The others may have lost this node all the same. Then they start soon what its agents are still busy to stop.
    if (has_to_stop()) turn.out.drop_addresses = true;
    stopping_since.reset();
    return;
  }
  if (has_to_stop()) stop_everything(cut_off_reason(), turn);
}

void Controller::Impl::stop_everything(const std::string& why, Turn& turn) {
  const bool first = !stopping_since;
  if (first) {
    stop_rounds = 0;
    turn.out.unmanaged = unmanaged;  // before addresses are taken away
    turn.say(Level::warning, "stopping every resource on this node: {}", why);
  }
  const bool again = !first && own_stop.is_over() && local.is_quiet() && turn.now >= *stopping_since + stop_again_after;
  if (again)
    for (const auto& active : local.actives())
      if (!unmanaged.contains(active.resource))
        turn.say(Level::warning, "{} is still not known to be down: stopping it again", active.resource);
  if (first || again) {
    stopping_since = turn.now;
    // The others wait for the guard time; an address must not be here any more when it has passed.
    const auto addresses_until =
        is_cut_off(turn.now) ? std::optional(turn.now + replica.guard_time() / 2) : std::nullopt;
    own_stop.begin(plan_to_leave(local_view(turn), unmanaged, ++stop_rounds == 1), addresses_until);
  }
  for (auto& order : own_stop.next(turn.now)) {
    // What a DC had asked for and has not ended yet serves as well: the executor hurries it.
    if (!local.is_in_flight(order.operation.resource, order.operation.task)) {
      local.began(order.operation, turn.wall);
      // The node may be rejoining. A DC that did not know of the stop would start a monitor, which would fail.
      if (spoken && order.operation.task != "notify") send(OpResult{name, pending(order.operation, turn.wall)}, turn);
    }
    turn.out.commands.emplace_back(std::move(order));
  }
  if (own_stop.take_addresses_due()) turn.out.drop_addresses = true;
}

void Controller::Impl::advance_shutdown(Turn& turn) {
  if (!shutdown_since || left) return;
  const bool can_hand_over = connected && synced && replica.may_act() && !is_dc_in_safe_mode();
  const bool asked = can_hand_over && replica.is_shutting_down(self);
  if (can_hand_over && !asked && !std::exchange(shutdown_announced, true)) send(NodeShutdown{self, turn.wall}, turn);
  const bool busy = has_to_stop();
  // The DC has done what it can, and something is still here: its stop has failed.
  const bool given_up = asked && replica.is_idle();
  // A sync takes a moment. After it the DC moves the resources in the order of the whole cluster.
  const bool is_syncing = connected && was_synced && round.is_active() && replica.quorum().quorate;
  if (busy && ((!can_hand_over && !is_syncing) || given_up || stopping_since))
    stop_everything(can_hand_over ? "the cluster could not stop them" : "nobody can take them over", turn);
  const bool recorded = !asked || !has_pending(replica.cib(), replica.uuid_of(self));
  // The next node would not know what the device has done, and would call it again.
  const bool is_fencing = can_hand_over && (fencing.has_called_device(replica) || local_fence_calls.has_open_calls());
  const bool empty = !busy && local.is_quiet() && recorded && !is_fencing && (asked || !can_hand_over);
  const bool in_vain = busy && stop_rounds >= enough_rounds && own_stop.is_over() && local.is_quiet();
  const bool late = turn.now > *shutdown_since + replica.option("shutdown-escalation");
  if (!empty && !in_vain && !late) return;
  left = true;
  turn.out.leave = joined;
  turn.out.exit = true;
  turn.out.was_fenced = was_fenced;
  for (const auto& active : local.actives()) {
    if (unmanaged.contains(active.resource)) continue;
    turn.out.left_running.push_back(active.resource);
    turn.say(Level::error, "{} is not known to be down, and this node leaves: {}", active.resource,
             late ? "shutdown-escalation is over" : "its stop fails again and again");
  }
  turn.say(Level::notice, "leaving");
}

}  // namespace relevo::controller

// This node itself: its executor, its disk, its end.
#include "common/message/codes/controller.hpp"
#include "common/message/codes/event.hpp"
#include "resmgr/controller/impl.hpp"
#include "resmgr/executor/fence_agent.hpp"

namespace relevo::controller {

void Controller::Impl::on(Started&& input, Turn& turn) {
  started = true;
  started_at = turn.now;
  instance = mark_instance(input.instance);
  boot_id = std::move(input.boot_id);
  leader.set_utc_offset(input.utc_offset);
  alerting.start(input.goes_on, input.remembered);
  was_proven = input.proven && input.damage.empty();
  damage = std::move(input.damage);
  if (!damage.empty()) why_cut_off = msg::controller::stored_cib_unusable(damage);
  auto trail = ConfigAncestry::parse(input.trail);
  if (!trail) turn.say(Level::warning, msg::event::ancestry_unreadable(trail.error().reason));
  replica.start(std::move(input.cib), input.lineage, trail.value_or(ConfigAncestry{}));
  start_safe_mode(std::move(input.crash_loop), turn);
  resume(input, turn);
}

void Controller::Impl::execute(executor::Operation operation, Turn& turn) {
  if (!executor::is_fence_call(operation)) local.began(operation, turn.wall);
  turn.out.commands.emplace_back(Execute{std::move(operation)});
}

void Controller::Impl::forget_history(const std::string& resource, Turn& turn) {
  // No plan cancels a monitor that the history does not show. One for a former role would later report a failure.
  for (const auto& operation : local.forget(resource))
    turn.out.commands.emplace_back(CancelRecurring{resource, operation.task, operation.interval});
}

void Controller::Impl::claim(const std::string& resource, bool was_contested, Turn& turn) const {
  if (const auto* started = local.running(resource)) turn.out.claims.push_back({*started, was_contested});
}

void Controller::Impl::on(executor::OperationResult&& result, Turn& turn) {
  // Two stops, its own and the DC's: the first one's end was enough for the DC to go on.
  const bool is_outdated = local.is_outdated(result);
  if (!executor::is_fence_call(result.operation)) local.ended(result);
  local_fence_calls.ended(result.operation);
  own_stop.on_result(result);
  if (!is_outdated)
    if (const auto event = alerting.event_for_result(name, result)) alert(*event, turn);
  if (spoken && !is_outdated) send(OpResult{name, std::move(result)}, turn);
}

void Controller::Impl::on(Stored&& input, Turn& turn) {
  if (!input.error.empty()) trouble_told.reset();  // also when somebody has taken the notice away
  auto done = disks.written(input.ticket, input.error, turn.now);
  if (done && synced) send(*done, turn);
}

void Controller::Impl::on(ShutdownRequested&&, Turn& turn) {
  if (shutdown_since) return;
  shutdown_since = turn.now;
  turn.say(Level::notice, msg::event::shutdown_requested());
}

Instant Controller::Impl::patience_ends() const {
  const auto ends = started_at + settings.unsynced_limit;
  // The others start again what it has once their guard time is over.
  return without_quorum_since ? std::min(ends, *without_quorum_since + settings.no_quorum_limit) : ends;
}

bool Controller::Impl::is_cut_off(Instant now) const {
  if (!left_out.empty()) return true;
  if (grace.is_running(now)) return false;
  // A fresh process is given time to find the cluster: what it found running is the cluster's, until proven otherwise.
  if (!has_acted && now < patience_ends()) return false;
  if (!connected) return true;
  if (!replica.stops_without_quorum()) return false;
  if (!has_acted) return !synced || !replica.quorum().quorate;
  return !replica.quorum().quorate && !replica.quorum().in_doubt;
}

}  // namespace relevo::controller

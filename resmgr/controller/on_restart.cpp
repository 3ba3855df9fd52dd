// Resumes from the state that the previous resource manager process saved, and saves that state for the next one.
// docs/internals/daemons.md, "Restart of the resource manager", gives the reasons.
#include "common/message/codes/controller.hpp"
#include "common/message/codes/event.hpp"
#include "resmgr/controller/impl.hpp"
#include "resmgr/controller/replica/history.hpp"
#include "resmgr/executor/outcome.hpp"
#include "resmgr/model/ocf.hpp"

namespace relevo::controller {
namespace {

/// Returns the history entry that stands in for a probe until it ends.
///
/// The scheduler reads a pending probe as "not running, so far". It would stop the dependents of the resource and
/// promote another instance. The last known state keeps the plan as it was before the restart.
executor::OperationResult last_known_state(const executor::Operation& probe, bool promoted, WallTime now) {
  executor::OperationResult result;
  result.operation = probe;
  result.rc = promoted ? model::ocf_promoted : model::ocf_ok;
  result.status = model::OpStatus::done;
  result.exit_reason = msg::controller::probe_pending();
  result.last_run = result.last_rc_change = now;
  return result;
}

}  // namespace

void Controller::Impl::resume(Started& input, Turn& turn) {
  unmanaged.restore(input.previous, input.goes_on);
  own_attributes.restore(std::move(input.previous.attributes));
  departures = std::move(input.previous.departures);
  fencing.unfencing_calls().learn(input.previous.unfencing_calls, /*members=*/{}, turn.now);
  if (input.may_run_anything) watchdog_guard.assume_unknown_resources();
  for (const auto& operation : input.remembered)
    if (operation.task == "migrate_to" && !input.goes_on) arrivals.recall(operation, local);
  if (input.is_first_of_boot && !input.remembered.empty()) {
    // Only a probe that finds a resource makes it count as active. A stop before that would be pending when this node
    // joins, and the DC would take it for a second copy and restart the resource on the node that has taken over.
    for (const auto& operation : input.remembered) {
      if (operation.task != "migrate_to") local.discard_saved(operation.resource);
      execute(probe_of(operation), turn);
    }
    turn.say(Level::notice, msg::event::probing_after_reboot(input.remembered.size()));
    input.remembered.clear();
  }
  std::set<std::string> active, promoted, interrupted;
  // Each resource counts as active until a result shows otherwise. If the node is cut off, it then stops them all.
  for (const auto& operation : input.remembered) {
    local.assume_active(operation);
    active.insert(operation.resource);
    if (operation.task == "promote") promoted.insert(operation.resource);
  }
  // An interrupted operation is reported as failed and is not probed. A probe would report a half-started service as
  // "not running", and the DC would start it elsewhere without stopping it here.
  for (const auto& operation : input.previous.unsettled) {
    interrupted.insert(operation.resource);
    if (!active.contains(operation.resource)) local.assume_active(operation);
    const bool changes_role = operation.task == "promote" || operation.task == "demote";
    const auto result = interrupted_result(operation, changes_role || promoted.contains(operation.resource), turn.wall);
    local.unsettled().inherit(operation);
    local.report(result);
    turn.say(Level::warning,
             msg::event::operation_failed(operation.task, operation.resource, membership.name(),
                                          msg::event::result_code_and_reason(result.rc, result.exit_reason)));
    if (const auto event = alerting.event_for_result(membership.name(), result)) send_alert(*event, node_view(), turn);
  }
  std::erase_if(input.remembered, [&](const auto& operation) { return interrupted.contains(operation.resource); });
  if (input.remembered.empty()) return;
  for (const auto& operation : input.remembered) {
    const auto probe = probe_of(operation);
    execute(probe, turn);
    // After a clean stop the list is out of date, and the probe stays pending.
    if (!input.goes_on) continue;
    // The last state of a resource that was migrating to this node is unknown.
    if (operation.task == "migrate_to")
      arrivals.restore(operation);
    else
      local.report(last_known_state(probe, promoted.contains(operation.resource), turn.wall));
  }
  turn.say(Level::notice, msg::event::probing_after_restart(input.remembered.size()));
}

void Controller::Impl::save_restart_state(Turn& turn) {
  const bool operations_changed = local.unsettled().take_changed();
  const bool attributes_changed = own_attributes.take_changed();
  const bool calls_changed = fencing.unfencing_calls().take_changed(turn.now);
  if (update_departures() || operations_changed || attributes_changed || calls_changed || turn.out.unmanaged)
    turn.out.restart_state = RestartState{local.unsettled().operations(), own_attributes.values(), unmanaged.names(),
                                          departures, fencing.unfencing_calls().list(turn.now)};
  // An agent may have set its promotion score only once, when it started the resource that stays running.
  if (turn.out.exit && !turn.out.was_fenced && !unmanaged.names().empty())
    turn.out.kept_attributes = own_attributes.lasting_values();
}

bool Controller::Impl::update_departures() {
  if (!sync.is_synced() || replica.quorum().ring != replica.ring().ring) return false;
  // Reading the history of an absent node is slow in a large cluster, so it is not done in every step.
  const bool became_idle = !std::exchange(was_idle, replica.is_idle()) && replica.is_idle();
  if (!became_idle && departures.ring == replica.ring().ring) return false;
  const auto before = std::exchange(departures, replica.departures());
  return before != departures && !(before.nodes.empty() && departures.nodes.empty());
}

}  // namespace relevo::controller

// The handlers of the inputs from this host: the start, the executor, the disk, the network links and the shutdown.
#include "common/message/codes/controller.hpp"
#include "common/message/codes/event.hpp"
#include "resmgr/controller/impl.hpp"
#include "resmgr/controller/replica/migrations.hpp"
#include "resmgr/executor/fence_agent.hpp"

namespace relevo::controller {

void Controller::Impl::on(Started&& input, Turn& turn) {
  started = true;
  cut_off.start(turn.now);
  membership.start(std::move(input.node_name), turn.now);
  instance = mark_instance(input.instance);
  commands.set_instance(instance);
  events.set_instance(instance);
  boot_id = std::move(input.boot_id);
  turn.out.secret_keys = secret_keys = std::move(input.secret_keys);
  leader.set_utc_offset(input.utc_offset);
  alerting.start(input.goes_on, input.remembered);
  disk_health.start(input.proven, !input.damage.empty());
  if (!input.damage.empty()) sync.on_cib_unusable(msg::controller::stored_cib_unusable(input.damage));
  auto trail = ConfigAncestry::parse(input.trail);
  if (!trail) turn.say(Level::warning, msg::event::ancestry_unreadable(trail.error().reason));
  if (!absent_copies.restore(std::move(input.absent_copies), input.cib))
    turn.say(Level::error, msg::event::absent_copies_unreadable());
  replica.start(std::move(input.cib), input.lineage, trail.value_or(ConfigAncestry{}), input.unranked_epochs);
  if (!replica.restore_device_trust(input.device_trust)) turn.say(Level::error, msg::event::device_trust_unreadable());
  // Rule P11 in docs/internals/safety.md. The arbiter may need a moment to return its vote to a new membership daemon.
  if (!input.lone_record.peer_state.empty() && replica.is_fencing_enabled()) cut_off.wait_for_quorum();
  // Rule P13. A clean stop drops the attributes, but the record lets this node continue without its peer.
  if (input.lone_record.is_storage_contested) StorageAccess::restore_contest(input.previous.attributes);
  lone_tenure.start(std::move(input.lone_record));
  safe_mode.start(std::move(input.crash_loop), replica, turn);
  resume(input, turn);
}

void Controller::Impl::execute(executor::Operation operation, Turn& turn) {
  if (!executor::is_fence_call(operation)) local.began(operation, turn.wall);
  arrivals.on_executed(operation);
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
  // This node and the DC may both have requested a stop. If the resource was started after the first of the two had
  // ended, the result of the second is outdated and is not reported.
  const bool is_outdated = local.is_outdated(result);
  if (!executor::is_fence_call(result.operation)) local.ended(result);
  if (!is_outdated)
    for (const auto& id : obsolete_migration_entries(result)) local.forget_success(result.operation.resource, id);
  local_fence_calls.ended(result.operation);
  stopper.on_result(result);
  health.on_result(result);
  watchdog_guard.on_result(result);
  if (!is_outdated)
    if (const auto event = alerting.event_for_result(membership.name(), result)) send_alert(*event, node_view(), turn);
  if (!membership.has_sent_hello() || is_outdated) return;
  shutdown.on_result_sent(result.call_id);
  send(OpResult{membership.name(), std::move(result)}, turn);
}

void Controller::Impl::configuration_changed() {
  Persist write;
  write.cib = replica.disk_text();
  write.lineage = replica.lineage();
  write.unranked_epochs = replica.unranked_epochs();
  write.device_trust = replica.device_trust().stored_form();
  write.absent_copies = absent_copies.text();
  write.trail = replica.trail().text();
  write.proven = disk_health.is_proven(node_view());
  disks.changed(replica.cib().version(), std::move(write));
}

void Controller::Impl::on(Stored&& input, Turn& turn) {
  if (!input.error.empty()) disk_health.recheck_notice();  // an administrator may have deleted the notice
  auto done = disks.written(input.ticket, input.error, turn.now);
  if (done && sync.is_synced()) send(*done, turn);
}

void Controller::Impl::on(ShutdownRequested&&, Turn& turn) {
  if (shutdown.has_begun()) return;
  shutdown.begin(turn.now);
  turn.say(Level::notice, msg::event::shutdown_requested());
}

void Controller::Impl::on(LinksUp&& input, Turn& turn) {
  input.interfaces.merge(input.networks);
  links.update(input.interfaces, turn.now);
}

void Controller::Impl::on(AlertTrouble&& input, Turn&) { alerting.set_error(std::move(input.message)); }

}  // namespace relevo::controller

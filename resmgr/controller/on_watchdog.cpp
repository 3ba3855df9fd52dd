// The handlers and the settle step of watchdog fencing. docs/internals/fencing.md describes the rules.
#include <utility>

#include "common/message/codes/self_fencing.hpp"
#include "resmgr/controller/impl.hpp"

namespace relevo::controller {

void Controller::Impl::on(watchdog::State&& state, Turn& turn) {
  watchdog_publisher.report_last_reset(state, node_view(), turn);
  watchdog_daemon.set_state(std::move(state));
}

void Controller::Impl::on(WatchdogAnswer&& answer, Turn& turn) {
  watchdog_guard.on_answer(answer, turn.now);
  watchdog_calls.on_answer(answer);
}

void Controller::Impl::on(ResourceRecorded&& recorded, Turn&) { watchdog_guard.on_recorded(recorded.resource); }

void Controller::Impl::advance_watchdog(Turn& turn) {
  const auto node = node_view();
  for (auto& operation : watchdog_guard.release(watchdog_daemon, node, own_attributes, turn))
    execute(std::move(operation), turn);
  watchdog_calls.cancel_unwanted(watchdog_daemon, node, turn);
  for (auto& result : watchdog_calls.take_results()) on(std::move(result), turn);
  watchdog_publisher.publish(watchdog_daemon, watchdog_guard.holds_resources(node), node, own_attributes, turn);
  if (auto change = watchdog_publisher.take_change(watchdog_daemon, is_dc(), node, turn))
    commands.submit_internal(std::move(*change), turn.now);
  if (!watchdog_daemon.is_enabled()) return fencing.set_disk_delay({});
  fencing.set_disk_delay(disk_race_delay(*watchdog_daemon.state()));
  const auto timeout = self_fencing_timeout(*watchdog_daemon.state(), replica.cib());
  if (fencing.set_self_fencing_timeout(timeout) && timeout > replica.option("stonith-timeout"))
    turn.say(Level::notice, msg::self_fencing::timeout_raised(timeout.count()));
}

}  // namespace relevo::controller

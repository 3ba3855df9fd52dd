// The entry point of the controller. It passes each input to its handler and then runs the settle steps.
#include "resmgr/controller/controller.hpp"

#include "common/message/codes/controller.hpp"
#include "resmgr/controller/impl.hpp"
#include "resmgr/controller/node/attribute_rules.hpp"

namespace relevo::controller {

Controller::Controller(Settings settings) : impl_(std::make_unique<Impl>(settings)) {}
Controller::~Controller() = default;
Controller::Controller(Controller&&) noexcept = default;
Controller& Controller::operator=(Controller&&) noexcept = default;

Output Controller::step(Input input, Instant now, WallTime wall) {
  Turn turn{now, wall, {}};
  impl_->notice_pause(turn);
  impl_->events.record({}, false, impl_->replica, turn);
  const auto mark = impl_->events.event_id_of(input, impl_->replica);
  std::visit([&](auto&& value) { impl_->on(std::move(value), turn); }, std::move(input));
  impl_->report_cancelled_fences(turn);
  impl_->events.record(mark, mark.has_value(), impl_->replica, turn);
  if (impl_->started) impl_->settle(turn);
  impl_->events.record({}, false, impl_->replica, turn);
  return std::move(turn.out);
}

std::optional<Instant> Controller::next_deadline() const { return impl_->next_deadline(); }
Snapshot Controller::snapshot() const { return impl_->snapshot(); }
Snapshot Controller::summary() const { return impl_->summary(); }
bool Controller::takes_only_attributes() const { return impl_->replica.takes_only_attributes(); }
const cib::Document& Controller::document() const { return impl_->replica.cib(); }
bool Controller::is_synced() const { return impl_->sync.is_synced(); }
bool Controller::is_leader() const { return impl_->is_dc(); }
std::string Controller::digest() const { return impl_->replica.digest(); }
cib::Version Controller::version() const { return impl_->replica.cib().version(); }
cib::Version Controller::configuration_version() const noexcept { return impl_->safe_mode.configuration_version(); }

std::string_view Controller::find_stale_cache(WallTime wall) const {
  const auto node = impl_->node_view();
  if (!impl_->unmanaged.is_cache_current(node, wall)) return "unmanaged resources";
  if (!impl_->watchdog_guard.is_cache_current(node)) return "resources that need no fencing";
  if (!impl_->health.is_cache_current(node.replica.cib())) return "primitives of health checks";
  return node.replica.find_stale_cache();
}

model::Health Controller::health(const model::HealthCheck& check, Instant now, WallTime wall) {
  const auto node = impl_->node_view();
  const LocalHealth::Conditions conditions{.is_paused = impl_->pause.is_paused(),
                                           .is_cut_off = impl_->cut_off.is_cut_off(node, now),
                                           .is_leaving = impl_->shutdown.has_begun()};
  return impl_->health.check(check, conditions, node, now, wall);
}

Duration Controller::earliest_takeover() const {
  // A sync may begin at any time. The others leave a silent member out of it, and then wait for the process grace.
  return impl_->settings.hello_timeout + impl_->replica.process_grace();
}

Snapshot Controller::Impl::snapshot() const {
  auto s = summary();
  add_cib(s, node_view(), own_attributes);
  if (s.synced) s.holds = leader.holds(replica, is_dc(), pause.last_step());
  return s;
}

Snapshot Controller::Impl::summary() const {
  const bool synced = sync.is_synced();
  const auto& offline_reason = sync.offline_reason();
  Snapshot s;
  s.local_node = membership.name();
  if (const auto first = replica.leader(); synced && first) s.dc = replica.name_of(first->node);
  const bool is_old = !membership.is_connected() || (!synced && !offline_reason.empty());
  s.quorate = !is_old && replica.quorum().quorate;
  s.quorum_reason = !is_old                  ? replica.quorum_reason()
                    : offline_reason.empty() ? msg::controller::membership_daemon_not_running()
                                             : msg::controller::disconnected(offline_reason);
  s.synced = synced;
  s.idle = synced && replica.is_idle();
  s.fences = replica.fences().records();
  if (synced) s.feature_level = replica.level();
  return s;
}

}  // namespace relevo::controller

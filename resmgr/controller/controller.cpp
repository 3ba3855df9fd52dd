// The one entry: hands each input to its handler and settles what follows from it.
#include "resmgr/controller/controller.hpp"

#include <fmt/format.h>

#include "common/message/codes/controller.hpp"
#include "resmgr/controller/impl.hpp"

namespace relevo::controller {

Controller::Controller(Settings settings) : impl_(std::make_unique<Impl>(settings)) {}
Controller::~Controller() = default;
Controller::Controller(Controller&&) noexcept = default;
Controller& Controller::operator=(Controller&&) noexcept = default;

Output Controller::step(Input input, Instant now, WallTime wall) {
  Turn turn{now, wall, {}};
  impl_->notice_pause(turn);
  impl_->record_events({}, false, turn);
  const auto mark = impl_->event_id_of(input);
  std::visit([&](auto&& value) { impl_->on(std::move(value), turn); }, std::move(input));
  impl_->report_cancelled_fences(turn);
  impl_->record_events(mark, mark.has_value(), turn);
  if (impl_->started) impl_->settle(turn);
  impl_->record_events({}, false, turn);
  return std::move(turn.out);
}

std::optional<Instant> Controller::next_deadline() const { return impl_->next_deadline(); }
Snapshot Controller::snapshot() const { return impl_->snapshot(); }
bool Controller::is_synced() const { return impl_->synced; }
bool Controller::is_leader() const { return impl_->leads(); }
std::string Controller::digest() const { return impl_->replica.digest(); }
cib::Version Controller::version() const { return impl_->replica.cib().version(); }
cib::Version Controller::configuration_version() const noexcept { return impl_->configuration_version; }

Duration Controller::earliest_takeover() const {
  // A sync may begin at any time. The others leave a silent member out of it, and then wait for the process grace.
  return impl_->settings.hello_timeout + impl_->replica.option("relevo-process-grace");
}

Snapshot Controller::Impl::snapshot() const {
  Snapshot s;
  add_cib(s);
  s.local_node = name;
  if (const auto first = replica.leader(); synced && first) s.dc = replica.name_of(first->node);
  const bool is_old = !connected || (!synced && !why_cut_off.empty());
  s.quorate = !is_old && replica.quorum().quorate;
  s.quorum_reason = !is_old               ? replica.quorum_reason()
                    : why_cut_off.empty() ? msg::controller::membership_daemon_not_running()
                                          : msg::controller::disconnected(why_cut_off);
  s.synced = synced;
  s.idle = synced && replica.is_idle();
  s.fences = replica.fences().records();
  return s;
}

std::string Controller::Impl::view_mark() const {
  const auto first = replica.leader();
  return fmt::format("{} {} {} {} {} {} {} {}", cib::to_string(replica.cib().version()), replica.position(),
                     replica.lineage(), synced, replica.is_idle(), replica.quorum().quorate, replica.quorum().reason,
                     first ? first->node.value : 0);
}

}  // namespace relevo::controller

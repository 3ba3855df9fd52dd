// Enters and leaves safe mode, reports it in the log and the status, and refuses fences while it lasts.
#include "resmgr/controller/safe_mode.hpp"

#include "common/message/codes/controller.hpp"
#include "common/message/codes/event.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/controller/impl.hpp"

namespace relevo::controller {

bool SafeMode::covers(const cib::Version& version) const { return loop_ && on_disk(version) <= loop_->configuration; }

bool SafeMode::update(const cib::Version& version, bool synced) {
  if (!loop_) return false;
  if (!covers(version)) {
    loop_.reset();
    return true;
  }
  // If all nodes crashed before they stored a change, that change is lost, and the correction gets its version number.
  if (synced) loop_->configuration = on_disk(version);
  return false;
}

std::optional<UserMessage> SafeMode::cause() const { return loop_ ? std::optional(loop_->cause) : std::nullopt; }

void Controller::Impl::start_safe_mode(std::optional<CrashLoop> loop, Turn& turn) {
  configuration_version = on_disk(replica.cib().version());
  safe_mode.enter(std::move(loop));
  if (!in_safe_mode()) return;
  turn.say(Level::error, msg::event::safe_mode_entered(safe_mode.cause().value_or(UserMessage())));
}

void Controller::Impl::update_safe_mode(Turn& turn) {
  configuration_version = on_disk(replica.cib().version());
  if (safe_mode.update(configuration_version, synced)) {
    turn.say(Level::notice, msg::event::safe_mode_ended());
    turn.out.left_safe_mode = true;
    // The search for unmanaged resources and the planning were suspended, so both are due now.
    judged.reset();
    leader.on_change();
  }
  // The notice is also removed here when it was restored from a process that was in safe mode.
  const std::string notice(cib::safe_mode_notice);
  const auto cause = safe_mode.cause();
  const auto value = cause ? std::optional(cause->text()) : std::nullopt;
  if (own_attributes.value(notice) != value) own_attributes.write(notice, value);
  if (!synced) refused_fences.clear();
  if (synced && in_safe_mode()) refuse_fences(turn);
}

/// Fails the pending fences that this node is responsible for. Choosing a fence device would evaluate the
/// configuration. A failure is safe, because it releases no resources, and the requester does not wait in vain.
void Controller::Impl::refuse_fences(Turn& turn) {
  for (const auto& entry : replica.fences().entries()) {
    const bool is_pending = entry.record.state == model::FenceState::pending;
    if (!is_pending || replica.fencer_of(entry.record.target) != me()) continue;
    if (!refused_fences.insert(entry.number).second) continue;
    send(Fenced{entry.number, false, "", "", msg::controller::fence_safe_mode(name), turn.wall}, turn);
  }
}

bool Controller::Impl::is_dc_in_safe_mode() const {
  const auto dc = replica.leader();
  return dc && attributes::transient(replica.cib(), replica.uuid_of(dc->node), cib::safe_mode_notice).has_value();
}

}  // namespace relevo::controller

// Enters and leaves safe mode, reports it in the log and the status, and refuses fences while it lasts.
#include "resmgr/controller/node/safe_mode.hpp"

#include <string>
#include <utility>

#include "common/message/codes/controller.hpp"
#include "common/message/codes/event.hpp"
#include "resmgr/cib/attributes/transient.hpp"
#include "resmgr/cib/notices.hpp"
#include "resmgr/controller/sync/disks.hpp"

namespace relevo::controller {

void SafeMode::start(std::optional<CrashLoop> loop, const Replica& replica, Turn& turn) {
  version_ = on_disk(replica.cib().version());
  loop_ = std::move(loop);
  if (is_active()) turn.say(Level::error, msg::event::safe_mode_entered(loop_->cause));
}

bool SafeMode::update(const Replica& replica, bool synced, Turn& turn) {
  version_ = on_disk(replica.cib().version());
  if (!loop_) return false;
  if (!is_active()) {
    loop_.reset();
    turn.say(Level::notice, msg::event::safe_mode_ended());
    turn.out.left_safe_mode = true;
    return true;
  }
  // If all nodes crashed before they stored a change, that change is lost, and the correction gets its version number.
  if (synced) loop_->configuration = version_;
  return false;
}

void SafeMode::publish(OwnAttributes& own_attributes) const {
  // The notice is also removed here when it was restored from a process that was in safe mode.
  const std::string notice(cib::safe_mode_notice);
  const auto value = loop_ ? std::optional(loop_->cause.text()) : std::nullopt;
  if (own_attributes.value(notice) != value) own_attributes.write(notice, value);
}

void SafeMode::refuse_fences(const NodeView& node, Turn& turn) {
  // Members discard the outcome of a fence during a sync, so it must be sent again afterwards.
  if (!node.sync.is_synced()) return refused_fences_.clear();
  if (!is_active()) return;
  for (const auto& entry : node.replica.fences().entries()) {
    const bool is_pending = entry.record.state == model::FenceState::pending;
    if (!is_pending || node.replica.fencer_of(entry.record.target) != node.membership.me()) continue;
    if (!refused_fences_.insert(entry.number).second) continue;
    node.send(Fenced{entry.number, false, "", "", msg::controller::fence_safe_mode(node.name()), turn.wall}, turn);
  }
}

bool is_dc_in_safe_mode(const Replica& replica) {
  const auto dc = replica.leader();
  return dc && attributes::transient(replica.cib(), replica.uuid_of(dc->node), cib::safe_mode_notice).has_value();
}

}  // namespace relevo::controller

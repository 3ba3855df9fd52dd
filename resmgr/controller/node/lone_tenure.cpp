// Decides when the record of a lone node is written, trusted and dropped.
#include "resmgr/controller/node/lone_tenure.hpp"

#include "common/message/codes/event.hpp"
#include "resmgr/controller/sync/disks.hpp"

namespace relevo::controller {

bool LoneTenure::advance(Replica& replica, bool is_synced, bool was_fenced, bool is_storage_contested, Turn& turn) {
  // A peer in the ring gets quorum with this node, and can then start resources and acknowledge changes. After a fence
  // of this node, the peer has taken over.
  if (replica.ring().members.size() > 1 || was_fenced) {
    if (record_.tenure != 0) turn.out.lone_record = record_ = {};
    return false;
  }
  const auto peer = tenure_ != 0 ? replica.absent_peer() : std::nullopt;
  if (!peer) return false;
  const bool is_same_tenure = record_.tenure == tenure_ && record_.peer == *peer;
  const bool has_restored = may_resume_ && is_same_tenure && resume(replica, turn);
  // An image that was sent before the report of the tenure replaces the CIB, so the record is applied after it too.
  if (!is_synced) return has_restored;
  may_resume_ = false;
  // Without quorum the peer counts as unclean, which must not replace what the record knows. The arbiter's vote
  // is in doubt for a second after the peer has stopped, and the arbiter may be lost before it decides.
  if (replica.may_act() || replica.quorum().in_doubt) update(replica, *peer, is_storage_contested, turn);
  return has_restored;
}

bool LoneTenure::resume(Replica& replica, Turn& turn) {
  const auto& quorum = replica.quorum();
  // The wait for all nodes protects against a peer that is running alone. A stopped or fenced peer cannot be, because
  // it has to wait for this node.
  const bool cancels_wait = quorum.waiting_for_all && quorum.two_node && !record_.peer_state.empty();
  if (!quorum.quorate && !quorum.in_doubt && !cancels_wait) return false;
  if (cancels_wait && std::exchange(may_cancel_wait_, false)) {
    turn.say(Level::notice, msg::event::wait_for_all_cancelled(replica.name_of(record_.peer)));
    turn.out.cancel_wait_for_all = true;
  }
  return replica.resume_alone(record_);
}

void LoneTenure::update(const Replica& replica, NodeId peer, bool is_storage_contested, Turn& turn) {
  const bool is_stopped = replica.is_known_stopped(peer);
  const bool is_newest = replica.may_change() || (replica.quorum().in_doubt && !replica.peer_that_may_be_ahead());
  const bool is_same_tenure = record_.tenure == tenure_ && record_.peer == peer;
  // Printing the peer's history is slow in a large cluster, so it is not done in every step. That history only shrinks,
  // so an older copy blocks no less than the current one.
  const bool became_idle = !std::exchange(was_idle_, replica.is_idle()) && replica.is_idle();
  if (is_same_tenure && is_stopped != record_.peer_state.empty() && is_newest == record_.newest_since.has_value() &&
      is_storage_contested == record_.is_storage_contested && !became_idle)
    return;
  LoneRecord record{tenure_, peer, is_stopped ? replica.node_state_text(peer) : std::string()};
  record.is_storage_contested = is_storage_contested;
  // Later changes are acknowledged only after this node has stored them, so the first version is enough.
  if (is_newest)
    record.newest_since =
        is_same_tenure && record_.newest_since ? record_.newest_since : on_disk(replica.cib().version());
  if (record != record_) turn.out.lone_record = record_ = std::move(record);
}

}  // namespace relevo::controller

// Starts and ends the grace period of a node that has lost contact with the cluster.
#include "resmgr/controller/local/grace_period.hpp"

#include <algorithm>

namespace relevo::controller {
namespace {

/// A loss of contact this soon after a pause is a consequence of the pause.
constexpr auto pause_noticed_within = std::chrono::seconds(1);

}  // namespace

bool grace_applies(const FailureGrace& timers, const Replica& replica) {
  return timers.without_fencing || replica.is_fencing_enabled();
}

bool GracePeriod::lost_only_stopped_nodes(const Replica& replica) const {
  auto lost = members_;
  std::erase_if(lost, [&](NodeId node) { return replica.is_in_ring(node); });
  return !replica.quorum().in_doubt && !lost.empty() && std::ranges::all_of(lost, [&](NodeId node) {
    return standing(replica.cib(), replica.uuid_of(node)) == Standing::left;
  });
}

void GracePeriod::observe(const Replica& replica, bool connected, bool synced, Instant now) {
  // Only a completed sync with quorum ends the period. Quorum alone may come and go while the DC keeps counting.
  // The length is fixed while the node is a full member, so that this node and the DC use the same settings.
  if (connected && synced && replica.may_act()) {
    end_.reset();
    members_ = replica.quorum().members;
    const bool applies = grace_applies(timers_, replica);
    length_ = applies ? timers_.after_detection : Duration::zero();
    // Without fencing, only the expiry of the lease keeps an address from being on two nodes. The lease is then
    // extended by no more than the time that the DC waits.
    lease_extension_ = applies && replica.is_fencing_enabled() ? timers_.total : length_;
    return;
  }
  // Nodes that were stopped cleanly will not be back in time, and the watchdog leaves little time to stop resources.
  // The period has usually begun, because the loss of quorum is reported before the new Totem ring.
  if (connected && !replica.quorum().quorate && replica.has_watchdog() && lost_only_stopped_nodes(replica))
    end_ = std::min(end_.value_or(now), now);
  // A period that has begun is never restarted. This node must stop its resources before the DC's wait ends.
  if (end_ || (connected && replica.quorum().quorate)) return;
  // The DC may have been counting during the pause, so the period is backdated to the start of the pause.
  const bool follows_pause = pause_ && now < pause_->ended + pause_noticed_within;
  end_ = (follows_pause ? pause_->began : now) + length_;
}

}  // namespace relevo::controller

// Derives complete rings from configurations and quorum views.
#include "membership/corosync/ring_tracker.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace relevo::corosync {

void RingTracker::on_configuration(const Configuration& configuration) {
  std::erase_if(stayed_, [&](NodeId node) { return !std::ranges::binary_search(configuration.members, node); });
  syncing_.reset();
  // A client that connects while the daemon waits for its disk gets the current ring twice.
  const bool is_known = ring_ && ring_->ring == configuration.ring;
  if (configuration.kind == Configuration::Kind::regular && !is_known) syncing_ = configuration;
}

bool RingTracker::on_quorum(const QuorumView& view) {
  const bool completes_ring = syncing_ && syncing_->ring == view.ring;
  if (completes_ring) {
    NodeList next{view.ring, std::move(syncing_->members), {}, {}};
    syncing_.reset();
    std::ranges::set_difference(next.members, stayed_, std::back_inserter(next.joined));
    if (ring_) std::ranges::set_difference(ring_->members, stayed_, std::back_inserter(next.left));
    stayed_ = next.members;
    ring_ = std::move(next);
  }
  is_quorate_ = view.quorate && ring_ && ring_->ring == view.ring;
  return completes_ring;
}

}  // namespace relevo::corosync

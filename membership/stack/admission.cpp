// Decides whether a node whose disk has failed admits a node that needs higher ring numbers.
//
// The next ring would need a number that this node cannot store, so admitting that node means leaving the cluster.
#include "membership/stack/admission.hpp"

#include <algorithm>
#include <utility>

#include "membership/stack/impl.hpp"
#include "membership/totem/ring.hpp"

namespace relevo::stack {
namespace {

/// Returns whether the other members and a joining node would lack quorum without this node.
bool is_needed_for_quorum(const QuorumView& view, NodeId self) {
  if (!view.quorate && !view.in_doubt) return false;
  // A node that has rebooted waits for its peer. Without that rule it has quorum alone, and both must not continue.
  if (view.two_node) return view.wait_for_all;
  // The vote of a quorum device does not count, because a witness would stay with this node.
  std::uint32_t votes = 1;
  for (std::size_t i = 0; i < std::min(view.members.size(), view.votes.size()); ++i)
    if (view.members[i] != self) votes += view.votes[i];
  return votes < view.quorum;
}

}  // namespace

std::uint64_t admission_limit(std::uint64_t reserved, bool is_disk_failing, const QuorumView& view, NodeId self,
                              bool peers_need_quorum) {
  // The numbers for a few membership changes.
  constexpr std::uint64_t last_numbers = 32;
  if (!is_disk_failing) return reserved;
  // A node that stays outside must not run resources beside this one. A peer that was only cut off may have quorum.
  // Its numbers are close to this node's, so it either fits below the limit or makes this node leave.
  const bool stays =
      peers_need_quorum && is_needed_for_quorum(view, self) && view.ring.seq + 2 * last_numbers < reserved;
  return stays ? reserved + totem::ring_seq_headroom - last_numbers : UINT64_MAX;
}

void Stack::Impl::drive_admission(Instant now) {
  if (!reservation || phase != Phase::running) return;
  // During a membership change, the quorum is not known yet. The last decision stays until it is.
  if (told_admission_limit && reservation->is_failing && !is_ring_complete()) return;
  const auto limit = admission_limit(reservation->limit, reservation->is_failing, quorum.view(), self,
                                     manager_report.peers_need_quorum);
  if (std::exchange(told_admission_limit, limit) != limit) take(ring.step(totem::Reserved{limit}, now));
}

}  // namespace relevo::stack

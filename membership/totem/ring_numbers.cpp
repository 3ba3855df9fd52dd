// Keeps the number of the next ring within the numbers that this node has reserved on its disk.
//
// A node that has rebooted starts beyond its own reservation, and so usually beyond those of the others. If a member
// took that number at once, its next ring would wait for its disk, and a stalled disk would cost it its membership.
// The member reports the node as unreachable instead, until the write has finished. No other member admits it
// meanwhile.
#include <algorithm>

#include "membership/totem/core.hpp"

namespace relevo::totem {

void Ring::Core::note_ring_of(NodeId peer, const RingId& its_ring, std::uint64_t seq) {
  const bool waited = waits_for_disk(peer);
  auto& known = peer_rings[peer];
  known = {its_ring, std::max(known.greatest_seq, seq)};
  seen_ring_seq = std::max(seen_ring_seq, seq);
  // The last announcement listed this peer as reachable, and the other members would admit it after a moment.
  if (!waited && waits_for_disk(peer) && std::holds_alternative<Operational>(state)) announce();
}

/// Only an agreement raises this node's number. The number of a node that waits would otherwise reach the member with
/// the stalled disk through the joins of a healthy one.
void Ring::Core::adopt_ring_numbers(const std::vector<NodeId>& members) {
  for (const auto member : members)
    if (const auto known = peer_rings.find(member); known != peer_rings.end())
      known_ring_seq = std::max(known_ring_seq, known->second.greatest_seq);
}

bool Ring::Core::waits_for_disk(NodeId peer) const {
  const auto known = peer_rings.find(peer);
  if (known == peer_rings.end()) return false;
  const auto& [its_ring, its_seq] = known->second;
  if (!has_node(installed.members, peer))
    return std::max(its_seq, known_ring_seq) + ring_seq_headroom > reserved_ring_seq;
  // Leaving out a member that is still on this ring would split the cluster, so its number is accepted. An older
  // release takes the number of every node that it hears. The shell then holds the output back until the write ends.
  return its_ring != installed.ring && its_seq > known_ring_seq && its_seq + 4 > reserved_ring_seq;
}

void Ring::Core::on(const Reserved& input) {
  const auto before = workable();
  reserved_ring_seq = input.limit;
  if (workable() == before) return;
  if (auto* gather = std::get_if<Gather>(&state)) return on_new_facts(*gather);
  if (!std::holds_alternative<Operational>(state)) return;
  announce();
  evaluate_merge();
}

}  // namespace relevo::totem

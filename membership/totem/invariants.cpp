// What must always hold inside a ring. The cheap half runs after every step, the rest in tests and simulation.
#include <algorithm>

#include "common/base/assert.hpp"
#include "membership/totem/core.hpp"

namespace relevo::totem {

void Ring::Core::check_cheap() const {
  RELEVO_ASSERT(installed.delivered <= installed.log.aru(), "delivered={} aru={}", installed.delivered, installed.log.aru());
  RELEVO_ASSERT(installed.log.aru() <= installed.log.high(), "aru={} high={}", installed.log.aru(), installed.log.high());
  RELEVO_ASSERT(committed_ring_seq <= known_ring_seq, "committed={} known={}", committed_ring_seq, known_ring_seq);
}

std::optional<std::string> Ring::Core::broken_invariant() const {
  if (!std::ranges::is_sorted(installed.members)) return "members are not sorted";
  if (!installed.members.empty() && !has_node(installed.members, self))
    return "the installed membership does not include this node";
  if (installed.log.released() > installed.safe) return "frames were released before all members received them";
  if (installed.log.size() > installed.log.limit() / 2) return "the frame log exceeds its size limit";
  if (const auto* operational = std::get_if<Operational>(&state)) {
    if (operational->circuit.ring != installed.ring)
      return "the operational ring ID differs from the installed ring ID";
    if (operational->circuit.safe > installed.log.aru()) return "frames are marked safe but were not received";
    if (installed.members.size() > 1 && !timers.is_armed(TimerId::token_loss))
      return "no token timer is running in the operational state";
  }
  if (const auto* gather = std::get_if<Gather>(&state)) {
    if (!has_node(gather->proposal, self)) return "the proposed membership does not include this node";
    if (!gather->agreed && !timers.is_armed(TimerId::consensus))
      return "no consensus timer is running in the gather state";
    if (gather->agreed && !timers.is_armed(TimerId::token_loss)) return "no token timer is running after consensus";
  }
  const bool in_transit = std::holds_alternative<Commit>(state) || std::holds_alternative<Recovery>(state);
  if (in_transit && !timers.is_armed(TimerId::token_loss))
    return "no token timer is running in the commit or recovery state";
  if (queue.empty() != (queue.messages() == 0) || (queue.empty() && queue.bytes() != 0))
    return "the counters of the send queue are inconsistent";
  return std::nullopt;
}

}  // namespace relevo::totem

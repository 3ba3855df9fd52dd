// Combines the two facts that keep a starting peer from gaining quorum: it needs this node, or the arbiter's vote.
#include "membership/quorum/tenure.hpp"

namespace relevo::quorum {

std::uint64_t tenure(const QuorumView& view, std::uint64_t meeting, std::uint64_t device_id,
                     std::uint64_t vote_tenure) {
  // With these options, the peer can win a tie or lower the expected votes without anyone's help.
  if (meeting == 0 || view.members.size() != 1 || view.auto_tie_breaker || view.last_man_standing) return 0;
  // Without wait_for_all, a peer that starts has quorum at once.
  if (!view.device_configured) return view.two_node && view.wait_for_all ? meeting : 0;
  // The arbiter's number is not enough, because both nodes together have quorum while the arbiter is away.
  if (vote_tenure == 0 || view.expected_votes != 2 + view.device_votes) return 0;
  // An odd factor maps different numbers to different products.
  constexpr std::uint64_t factor = 0x9e3779b97f4a7c15;
  return meeting ^ device_id ^ (vote_tenure * factor);
}

}  // namespace relevo::quorum

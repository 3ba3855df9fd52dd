// Counts the votes of a partition.
#include "resmgr/controller/replica/partition.hpp"

#include <algorithm>

namespace relevo::controller {

bool Partition::contains(NodeId node) const { return std::ranges::binary_search(ring.members, node); }

std::uint32_t Partition::votes_of(const std::vector<groups::Member>& members) const {
  std::uint32_t votes = 0;
  for (std::size_t i = 0; i < quorum.members.size() && i < quorum.votes.size(); ++i)
    if (std::ranges::find(members, quorum.members[i], &groups::Member::node) != members.end()) votes += quorum.votes[i];
  return votes;
}

std::uint32_t Partition::votes_of_nodes() const {
  const auto device = quorum.device_configured ? std::min(quorum.device_votes, quorum.expected_votes) : 0;
  return quorum.expected_votes - device;
}

bool Partition::is_enough(const std::vector<groups::Member>& members) const {
  if (!quorum.quorate || members.empty()) return false;
  // The vote of a witness counts only for its holder, whose claim keeps the other node from continuing alone.
  const bool has_device = quorum.witness
                              ? std::ranges::count(members, quorum.witness->holder, &groups::Member::node) > 0
                              : quorum.device_vote;
  const auto votes = votes_of(members) + (has_device ? quorum.device_votes : 0);
  // The half that wins a tie has quorum with fewer votes than the number says, and then needs all of them.
  return votes >= std::min(quorum.quorum, quorum.total_votes);
}

}  // namespace relevo::controller

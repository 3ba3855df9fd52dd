// Names a period in which one of two nodes has been alone, and the other node cannot have gained quorum.
// Rule P11 in docs/internals/safety.md states what the resource manager concludes from it.
#pragma once

#include <cstdint>

#include "common/base/view.hpp"

namespace relevo::quorum {

/// Returns the tenure, or 0 if this node is not alone or nothing keeps its peer from gaining quorum.
///
/// `meeting` is a random number that is replaced whenever another node has been in this node's ring, or 0 while one is.
/// `vote_tenure` is what the arbiter `device_id` has sent with a vote that no other node can have yet, or 0.
[[nodiscard]] std::uint64_t tenure(const QuorumView& view, std::uint64_t meeting, std::uint64_t device_id,
                                   std::uint64_t vote_tenure);

}  // namespace relevo::quorum

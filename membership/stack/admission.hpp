// The ring numbers up to which this node admits other nodes. See docs/internals/totem.md, "Ring numbers".
#pragma once

#include <cstdint>

#include "common/base/view.hpp"

namespace relevo::stack {

/// Returns the limit for totem::Reserved. `reserved` is the highest number on the disk.
///
/// While the disk fails, there is no limit if the cluster can continue without this node. Otherwise the node keeps
/// serving, and a node that has rebooted waits until the disk works again.
[[nodiscard]] std::uint64_t admission_limit(std::uint64_t reserved, bool is_disk_failing, const QuorumView& view,
                                            NodeId self, bool peers_need_quorum);

}  // namespace relevo::stack

// The conditions under which a node performs an order. It tests them against a fresh survey while it holds its lock, so
// a plan that is out of date, or a second command, cannot destroy data.
#pragma once

#include "cli/plans/mirror/protocol.hpp"

namespace relevo::cli::mirror {

/// Fails if the node must not perform the order in this state.
Status check_order(const Order& order, const Survey& node);

/// Returns whether a device of the node has DRBD's metadata of the mirror `id`, and nothing foreign. A replacement then
/// only attaches it.
[[nodiscard]] bool has_copy_of(const Survey& node, const Device& device, const std::string& id);

}  // namespace relevo::cli::mirror

// The meta attribute with which a resource of a two-node cluster starts while the other node has not been seen.
#pragma once

#include <cstddef>
#include <string_view>

namespace relevo::model {

/// A boolean meta attribute. While start_alone_applies() holds, it has the effect of `requires=nothing`.
inline constexpr std::string_view start_alone_attribute = "relevo-start-alone";

/// Returns whether the attribute takes effect. It stops doing so when the cluster gets a third node or fencing, so the
/// cluster can be extended safely.
[[nodiscard]] constexpr bool start_alone_applies(std::size_t cluster_nodes, bool fencing_enabled) {
  return cluster_nodes <= 2 && !fencing_enabled;
}

}  // namespace relevo::model

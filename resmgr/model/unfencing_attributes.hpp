// The transient node attributes that control unfencing.
#pragma once

#include <string_view>

namespace relevo::model {

/// Holds the time at which the node was last unfenced.
inline constexpr std::string_view unfenced_attribute = "#node-unfenced";

/// Marks a node that may run resources which its history does not show. It is probed before it is unfenced (rules P6
/// and P8 in docs/internals/safety.md).
inline constexpr std::string_view unknown_resources_attribute = "#unknown-resources";

/// Marks an unfenced node on which a cleanup has erased the history of an active resource. If its unfencing is
/// repeated, it is probed first (rule P8).
inline constexpr std::string_view erased_history_attribute = "#erased-history";

}  // namespace relevo::model

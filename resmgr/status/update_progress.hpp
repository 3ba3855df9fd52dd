// The progress of `relevo cluster update`, which each node publishes in a private attribute. It is only displayed.
#pragma once

#include "resmgr/client/client.hpp"

namespace relevo::status {

/// The name of the attribute.
inline constexpr const char* update_attribute = "relevo-update";

/// Returns its value. The update counts as stopped after `deadline`, even if its coordinator cannot report that.
[[nodiscard]] std::string encode_update_progress(std::size_t updated, std::size_t nodes, WallTime deadline);
/// Returns the warning for the status. It is empty if no update is running or stopped.
[[nodiscard]] UserMessage update_warning(const resmgr::Snapshot& snapshot, WallTime now);

}  // namespace relevo::status

// Reads the stalls that the membership daemon has recorded.
#pragma once

#include <cstdint>

#include <nlohmann/json_fwd.hpp>

#include "common/base/time.hpp"

namespace relevo::cli {

/// Returns the longest stall within `window` before `now`. `statistics` is the daemon's report `cmap-stats`.
[[nodiscard]] std::int64_t longest_stall_ms(const nlohmann::json& statistics, WallTime now, Duration window);

}  // namespace relevo::cli

// Formats the status, the duration and the time of an operation as Pacemaker's tools do.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "resmgr/model/agent_result.hpp"

namespace relevo::status {

using model::status_text;

/// Formats a duration as `20.001s`, `1m1.500s` or `999ms`.
/// A unit is used only if the value exceeds it, so exactly one second is `1000ms`.
[[nodiscard]] std::string readable_ms(std::int64_t ms);

/// Formats Unix seconds in local time, such as `2026-12-21 05:00:00 +01:00`. An offset of zero is written as `Z`.
[[nodiscard]] std::string format_timestamp(std::int64_t seconds);

}  // namespace relevo::status

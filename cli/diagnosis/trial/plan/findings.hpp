// Interprets what can be observed inside a trial.
#pragma once

#include <string>
#include <string_view>

#include "common/message/message.hpp"
#include "resmgr/doctor/unit_properties.hpp"

namespace relevo::cli::trial {

/// Returns why a unit does not count as running, or an empty message.
[[nodiscard]] UserMessage unit_problem(const relevo::doctor::UnitProperties& unit, bool is_main);

/// Returns the host name whose address an IPv4 packet with a DNS query asks for, or an empty string.
[[nodiscard]] std::string queried_name(std::string_view packet);

}  // namespace relevo::cli::trial

// Blocking calls of systemctl, which also handles the units that systemd generates from init scripts.
#pragma once

#include <string>
#include <vector>

#include "common/base/result.hpp"

namespace relevo::unit_guard {

/// Runs systemctl with these units, and returns its output. Only systemd's own limits apply to the time.
Result<std::string> systemctl(std::vector<std::string> arguments, const std::vector<std::string>& units = {});

/// Returns whether one of the units is active, is changing its state, or has a job. A name can be a pattern.
Result<bool> is_any_running(const std::vector<std::string>& units);
/// Returns whether the unit is enabled, other than only as a part of another service.
[[nodiscard]] bool is_enabled(const std::string& unit);
/// Disables the unit if it is enabled. A unit file outside the search path stays linked.
Status disable(const std::string& unit);

}  // namespace relevo::unit_guard

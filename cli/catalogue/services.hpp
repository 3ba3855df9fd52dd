// Services of the host as agents: units of systemd and init scripts. They have no meta-data, so it is made here.
#pragma once

#include <set>
#include <string>

#include "common/base/result.hpp"

namespace relevo::cli::catalogue {

/// The services that systemd knows, without their ending. Empty where systemd does not run.
[[nodiscard]] std::set<std::string> systemd_units();
/// Errors: not_found. So below.
Result<std::string> unit_metadata(const std::string& unit);
/// Returns a warning if this host starts the service at boot, or an empty string. `standard` may be any class.
[[nodiscard]] std::string enabled_service_warning(const std::string& standard, const std::string& type);
/// With the description that stands in the script's head. Source: Linux Standard Base 5.0, "Comment Conventions".
Result<std::string> script_metadata(const std::string& script);

}  // namespace relevo::cli::catalogue

// Presents systemd units and init scripts as agents. They have no metadata of their own, so it is generated here.
#pragma once

#include <set>
#include <string>

#include "common/base/result.hpp"

namespace relevo::metadata {

/// Returns the names of the service units, without `.service`. The set is empty if systemd is not running.
[[nodiscard]] std::set<std::string> systemd_units();
/// Returns metadata with the description from the unit file. Fails with not_found if there is no such unit.
Result<std::string> unit_metadata(const std::string& unit);
/// Returns a warning if this host starts the service at boot, or an empty message. `standard` may be any class.
[[nodiscard]] UserMessage enabled_service_warning(const std::string& standard, const std::string& type);
/// Returns metadata with the description from the script's header. Fails with not_found if there is no such script.
/// Source: Linux Standard Base 5.0, "Comment Conventions".
Result<std::string> script_metadata(const std::string& script);

}  // namespace relevo::metadata

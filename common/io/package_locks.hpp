// Detects a running package manager by its locks. The functions take no lock themselves.
#pragma once

#include <optional>
#include <string>

namespace relevo::io {

/// Returns whether dpkg or RPM is changing the installed packages.
[[nodiscard]] bool is_package_database_locked();
/// Returns whether apt, dpkg, dnf, zypper or RPM is changing the installed packages, or may be about to.
[[nodiscard]] bool is_package_manager_running();
/// Returns the path of a lock that would make apt-get, dpkg or RPM fail. This includes those of a download.
[[nodiscard]] std::optional<std::string> held_package_lock();

}  // namespace relevo::io

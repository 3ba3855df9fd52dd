// Detects a running package manager by its locks. The functions take no lock themselves.
#pragma once

#include <optional>
#include <string>

namespace relevo::io {

/// Returns whether dpkg or RPM is changing the installed packages.
[[nodiscard]] bool is_package_database_locked();
/// Returns the path of a lock that would make apt-get, dpkg or RPM fail. This includes those of a download.
[[nodiscard]] std::optional<std::string> held_package_lock();

}  // namespace relevo::io

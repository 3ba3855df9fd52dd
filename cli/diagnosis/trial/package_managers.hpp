// Tells whether packages are being installed on this host.
#pragma once

namespace relevo::cli::trial {

/// Returns whether apt, dpkg, dnf, zypper or RPM holds its lock. It takes no lock itself, so it never disturbs them.
[[nodiscard]] bool is_package_manager_running();

}  // namespace relevo::cli::trial

// Finds the services that still run a program or a library which an update has replaced.
#pragma once

#include <set>
#include <string>
#include <string_view>

namespace relevo::cli::update {

/// Returns whether the text of /proc/PID/maps has executable code from an installed file that is now deleted.
[[nodiscard]] bool maps_replaced_code(std::string_view maps);
/// Returns the system service for the text of /proc/PID/cgroup, or `systemd` for the service manager. The result is
/// empty for other processes, such as those of users and containers.
[[nodiscard]] std::string service_of_process(std::string_view cgroups);

/// The services that run replaced code.
struct OutdatedServices {
  bool has_relevo_daemon = false;  ///< a restart of Relevo's daemons is needed
  std::set<std::string> others{};  ///< the services that such a restart leaves as they are

  /// Records a result of service_of_process(). The units of the update are ignored, because they end with it.
  void add(const std::string& service);
};

}  // namespace relevo::cli::update

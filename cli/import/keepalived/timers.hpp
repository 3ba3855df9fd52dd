// A small advert_int requests a fast failover. The import then shortens the heartbeat interval (the "pace") and the
// link timeout in cluster.conf.
#pragma once

#include <optional>
#include <string>

#include "cli/import/keepalived/plan.hpp"

namespace relevo::cli::keepalived {

/// Returns the heartbeat interval for the smallest advert_int, limited to the range 10 to 100 ms.
/// Returns nothing if no advert_int is below 0.3 s. Only VRRP version 3 allows such values.
[[nodiscard]] std::optional<std::chrono::milliseconds> wanted_heartbeat_interval(const std::vector<Service>& services);
/// Returns the cluster.conf `text` with the timers for `interval` in place of those from an earlier import.
/// Adds no timers if `interval` is empty or if the administrator has set any. The administrator's timers are preserved.
[[nodiscard]] Result<std::string> with_heartbeat_interval(const std::string& text,
                                                          std::optional<std::chrono::milliseconds> interval);
/// Applies with_heartbeat_interval() to cluster.conf on all nodes of the running cluster. Returns whether the file was
/// changed.
Result<bool> set_heartbeat_interval(std::optional<std::chrono::milliseconds> interval);
/// Returns whether the local cluster.conf contains timers that an import has written.
[[nodiscard]] bool has_imported_timers();

}  // namespace relevo::cli::keepalived

// What the commands that create a cluster do differently on a cloud instance.
#pragma once

#include <string>

#include "common/io/root.hpp"

namespace relevo::cli::cluster_admin {

/// Returns the configuration file of a new cluster with the `token` for this host's cloud.
/// Returns `text` unchanged outside a cloud, or if it has its own timers.
[[nodiscard]] std::string with_cloud_timers(const io::Root& root, const std::string& text, bool has_fencing);

/// Prints the takeover time to standard error, if with_cloud_timers() has set the timers of `text`.
void print_cloud_timers(const io::Root& root, const std::string& text);

}  // namespace relevo::cli::cluster_admin

// What the commands that create a cluster or a virtual IP do differently on a cloud instance.
#pragma once

#include <string>

#include "common/base/result.hpp"
#include "common/io/root.hpp"

namespace relevo::cli::cluster_admin {

/// Fails if this host is in a cloud where ARP cannot move an address. The error has the `vip add --via` command.
Status check_plain_address(const std::string& address);

/// Returns the configuration file of a new cluster with the `token` for this host's cloud.
/// Returns `text` unchanged outside a cloud, or if it has its own timers.
[[nodiscard]] std::string with_cloud_timers(const io::Root& root, const std::string& text, bool has_fencing);

/// Prints the takeover time to standard error, if with_cloud_timers() has set the timers of `text`.
void print_cloud_timers(const io::Root& root, const std::string& text);

}  // namespace relevo::cli::cluster_admin

// Tests fencing by rebooting a node, which is the only proof that a device controls the right machine.
#pragma once

#include <string>

#include "cli/admin/sbd/cluster.hpp"

namespace relevo::cli::fencing {

/// Returns the cluster if it has several nodes, and if all of them are online.
Result<sbd_admin::Cluster> read_complete_cluster(const io::Root& root);

/// Moves the resources off another node, fences it, and waits until it has booted and rejoined.
Status test_by_reboot(const io::Root& root, const std::string& node);

/// Returns whether an error of test_by_reboot() shows that the cluster cannot fence the node.
[[nodiscard]] bool shows_broken_fencing(const Error& error);

}  // namespace relevo::cli::fencing

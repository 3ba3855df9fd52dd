// `relevo cluster create`, and the output that it shares with `relevo vip add` and `relevo vip invite`.
#pragma once

#include <string>

#include "cli/support/commands.hpp"

namespace relevo::cli::vip {

/// Prints a join command for one more node. Returns the exit code.
[[nodiscard]] int print_invitation();
/// Prints that this host would become a cluster of one node, with the address `node_address`.
void print_cluster_plan(const std::string& node_address);
/// Returns the command `relevo cluster create`, which creates the cluster of `relevo vip add` without a virtual IP.
[[nodiscard]] Command create_command();

}  // namespace relevo::cli::vip

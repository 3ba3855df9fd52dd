// The `pcs cluster node` commands other than add and remove, which are in cli/commands/hosts.
#pragma once

#include <string>

#include "cli/compat/pcs/arguments.hpp"

namespace relevo::cli::pcs {

/// Returns whether cluster_node_command() implements `cluster node WORD`.
[[nodiscard]] bool is_cluster_node_subcommand(const std::string& word);
/// Runs `cluster node` with the arguments that follow it.
Status cluster_node_command(Arguments arguments);

}  // namespace relevo::cli::pcs

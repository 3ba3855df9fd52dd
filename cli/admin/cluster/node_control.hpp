// Starts, stops, enables, disables, destroys or queries the cluster on this node or on other nodes.
// `relevo cluster`, `pcs cluster` and `crm cluster` share these actions and their options.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "cli/support/commands.hpp"

namespace relevo::cli::cluster_admin {

/// What control_nodes() does on each node.
enum class NodeAction : std::uint8_t { start, stop, enable, disable, destroy, status };

/// The parameters of control_nodes(). Without `nodes` and `all`, the action applies to this node.
struct NodeRequest {
  NodeAction action = NodeAction::status;
  std::vector<std::string> nodes{};
  bool all = false;
  std::string root{};        ///< the value of --root
  std::uint32_t wait_s = 0;  ///< how many seconds a start may take; 0 selects the default
  bool force = false;        ///< stop even if the remaining nodes lose quorum, or a node has DLM lockspaces
  bool if_running = false;   ///< on this node, a stop succeeds if the cluster is already stopped
  bool no_wait = false;      ///< on this node, a start does not wait for the daemons
  bool json = false;         ///< on this node, the status is printed as JSON
  bool is_pcs = false;  ///< on this node, a start succeeds if the cluster runs, and the status fails if it does not
};

/// Performs the action and prints the result. relevo-hostd acts on other nodes. Returns the exit code.
int control_nodes(const NodeRequest& request);

/// Returns the command for the action of `defaults`. It adds its node names and options to that request.
[[nodiscard]] Command node_command(const NodeRequest& defaults);

}  // namespace relevo::cli::cluster_admin

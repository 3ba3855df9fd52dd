// Lists the cluster nodes and removes nodes from the CIB, for crm_node, `crm node` and `cluster node remove`.
// The functions that return an int print in the format of crm_node, and return its exit code.
#pragma once

#include <string>
#include <vector>

#include "cli/session/session.hpp"

namespace relevo::cli::node_admin {

/// A cluster node in the CIB.
struct Node {
  std::string id, name;
  bool member = false;  ///< the node is in the partition of the local node
};

/// Returns the nodes of the CIB, without remote nodes.
[[nodiscard]] std::vector<Node> cluster_nodes(const session::Session& session);
/// Prints the ID, the name and the membership state of each node. `root` is the value of --root.
int list_nodes(const std::string& root);

/// Returns the edit that removes a node from the configuration and from the status section.
/// Errors: not_found; invalid if the node is still a member; failed if it may be running resources.
Result<cib::Edit> node_removal(const session::Session& session, const std::string& name);

/// The parameters of remove_node().
struct RemoveNodeRequest {
  std::string name{};
  bool force = false;  ///< confirms the removal, which is refused without it
  std::string root{};  ///< the value of --root
  /// Warn if the two remaining nodes have no fence delay.
  bool checks_fence_delay = true;
};

/// Removes a node from the configuration and from the status section. Refuses a node that is still a member, or
/// that may be running resources.
int remove_node(const RemoveNodeRequest& request);

}  // namespace relevo::cli::node_admin

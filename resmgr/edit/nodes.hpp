// Reads and edits permanent node attributes, including standby and maintenance, and node utilization.
#pragma once

#include <string>
#include <vector>

#include "resmgr/edit/change.hpp"
#include "resmgr/edit/pairs.hpp"

namespace relevo::edit {

/// Selects the instance_attributes or the utilization of a node.
enum class NodeBlock { attributes, utilization };

/// Sets attributes or utilization values of a node. An empty value removes the name.
/// Errors: an unknown node, the removal of an attribute that is not set, and a utilization that is not an integer.
[[nodiscard]] EditResult set_node_pairs(const EditContext& context, const std::string& node, NodeBlock block,
                                        const Pairs& pairs);
/// Sets an attribute such as standby or maintenance to `on` for each node, or removes the attribute if `on` is false.
[[nodiscard]] EditResult set_node_flag(const EditContext& context, const std::vector<std::string>& nodes,
                                       const std::string& attribute, bool on);

/// The attributes or utilization values of one node.
struct NodePairs {
  std::string node;
  Pairs pairs;  ///< sorted by name
};
/// Returns the values of all nodes that have any, sorted by node. A non-empty `node` or `name` filters the result.
[[nodiscard]] std::vector<NodePairs> node_pairs(const cib::Document& document, NodeBlock block, const std::string& node,
                                                const std::string& name);

}  // namespace relevo::edit

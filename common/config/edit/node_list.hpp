// Adds, changes and removes nodes in the text of cluster.conf. All other lines, including comments, are preserved.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/ids.hpp"
#include "common/base/result.hpp"
#include "common/config/syntax.hpp"

namespace relevo::config {

/// Returns the name of a `node` section. A node without a name is identified by its first address.
[[nodiscard]] std::string node_name(const Section& node);

/// Adds a node with the lowest unused node ID, and returns the new text. Adds `two_node` if the result has two nodes
/// and no quorum device, and removes it for any other number of nodes. Errors: a syntax error; exists; not_found, if
/// there is no nodelist.
Result<std::string> add_node(std::string_view text, const std::string& name, const std::vector<std::string>& addresses);
/// Removes a node, and adjusts `two_node` in the same way. Errors: a syntax error; not_found; invalid, if it is the
/// last node.
Result<std::string> remove_node(std::string_view text, const std::string& name);
/// Changes the name of a node. Its ID and addresses stay the same. Errors: a syntax error; not_found; exists.
Result<std::string> rename_node(std::string_view text, const std::string& old_name, const std::string& new_name);
/// Sets `quorum_votes` of a node, and returns the new text. Errors: a syntax error; not_found.
Result<std::string> set_node_votes(std::string_view text, NodeId id, std::uint32_t votes);

}  // namespace relevo::config

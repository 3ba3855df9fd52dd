// Adds and removes nodes in the text of a cluster configuration. All other lines, including comments, are preserved.
#pragma once

#include <string>
#include <vector>

#include "common/base/result.hpp"

namespace relevo::cli::hosts {

/// Returns the line of the brace that closes the section that opens at `line`. Line numbers start at 0.
[[nodiscard]] std::size_t closing_line(const std::vector<std::string>& lines, std::size_t line);

/// Adds a node with the lowest unused node ID, and returns the new text. Adds `two_node` if the result has two nodes
/// and no quorum device, and removes it for any other number of nodes. Errors: exists; not_found, if there is no
/// nodelist.
Result<std::string> add_node(const std::string& text, const std::string& name,
                             const std::vector<std::string>& addresses);
/// Removes a node, and adjusts `two_node` in the same way. Errors: not_found; invalid, if it is the last node.
Result<std::string> remove_node(const std::string& text, const std::string& name);

}  // namespace relevo::cli::hosts

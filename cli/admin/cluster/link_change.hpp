// Adds, changes and removes the network links of a running cluster, for pcs and crm.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace relevo::cli::cluster_admin {

/// What change_links() does.
enum class LinkAction : std::uint8_t { add, update, remove };

/// Returns how many operands an action requires.
[[nodiscard]] constexpr std::size_t required_operands(LinkAction action) {
  return action == LinkAction::update ? 2 : 1;
}

/// The parameters of change_links().
struct LinkRequest {
  LinkAction action = LinkAction::add;
  /// For `add`: `NODE=ADDRESS... [options NAME=VALUE...]`. For `update`: a link number, followed by the same.
  /// For `remove`: link numbers.
  std::vector<std::string> operands{};
  std::string root{};  ///< the value of --root
  bool force = false;  ///< change links even if DLM uses them, or a node is unreachable on the remaining links
};

/// Changes the links on all nodes, and prints any error. Returns the exit code.
/// The request must have at least required_operands().
int change_links(const LinkRequest& request);

}  // namespace relevo::cli::cluster_admin

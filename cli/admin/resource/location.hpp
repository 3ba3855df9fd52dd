// Shows where a resource runs, and moves it with location constraints.
// The commands print their output and errors in the format of crm_resource, and return its exit code.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "cli/admin/resource/target.hpp"
#include "cli/session/session.hpp"

namespace relevo::cli::resource_admin {

/// A node on which a resource is active.
struct ActiveAt {
  std::string node;
  bool promoted = false;
};
/// Returns the nodes on which a resource is active.
/// For a group, clone or bundle, the list has one entry for each active member instance, so a node can repeat.
[[nodiscard]] std::vector<ActiveAt> active_nodes(const session::Session& session, const std::string& resource);

/// Prints the nodes on which a resource is active. With `quiet`, prints only their names.
int locate(const Target& target, bool quiet = false);

/// The parameters of move(), ban() and clear().
struct LocationRequest {
  Target target{};
  std::string node{};
  std::optional<std::string> lifetime{};  ///< an ISO 8601 duration after which the constraint expires
  bool promoted = false;                  ///< apply only to the promoted role
  bool only_expired = false;  ///< for clear(): remove only expired constraints; the resource is then optional
  bool force = false;         ///< for move(): accept the current node as the target, or else also ban the current node
  bool quiet = false;         ///< print only errors
};

/// Adds a constraint that prefers the node. Without a node, bans the resource from its current node.
int move(const LocationRequest& request);
/// Adds a constraint that bans the resource from the node, by default from its current node.
int ban(const LocationRequest& request);
/// Removes the constraints that move() and ban() created.
int clear(const LocationRequest& request);

}  // namespace relevo::cli::resource_admin

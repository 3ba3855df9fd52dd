// Creates and clears the cli-prefer-* and cli-ban-* location constraints of `resource move` and `resource ban`.
// Their IDs and structure match those of crm_resource, because other programs search for them.
#pragma once

#include <chrono>
#include <string>

#include "common/base/time.hpp"
#include "resmgr/edit/change.hpp"

namespace relevo::edit {

/// A move or ban request. The caller must check that the resource and the node exist (see lookup.hpp).
struct MoveRequest {
  std::string resource, node;
  bool promoted = false;  ///< apply to the promoted role only
  std::string until{};    ///< the expiry time from expiry_time(); empty: the constraint does not expire
};

/// Returns the expiry time `now + lifetime` in the format of a constraint: `2026-11-21 11:49:24Z`.
[[nodiscard]] std::string expiry_time(WallTime now, std::chrono::milliseconds lifetime);

/// Moves the resource to the node with a cli-prefer constraint. Removes an earlier one, and a ban from that node.
[[nodiscard]] EditResult prefer(const EditContext& context, const MoveRequest& request);
/// Bans the resource from the node with a cli-ban constraint. Adds a warning that explains the effect.
[[nodiscard]] EditResult ban(const EditContext& context, const MoveRequest& request);
/// Returns whether a cli-ban constraint exists for the resource and node, even if it has expired.
[[nodiscard]] bool is_banned(const cib::Document& document, const MoveRequest& request);

/// Selects the constraints that clear_move_constraints() removes.
struct ClearRequest {
  std::string resource;
  std::string node{};         ///< only constraints for this node; empty: all nodes
  bool promoted = false;      ///< only constraints for the promoted role
  bool only_expired = false;  ///< only constraints that have expired at `now`
  WallTime now{};
  bool any_move = false;  ///< also the cli-prefer constraint for another node
};
/// Removes constraints that prefer() and ban() created (`resource clear`). Lists each one in `info`.
[[nodiscard]] EditResult clear_move_constraints(const EditContext& context, const ClearRequest& wanted);

}  // namespace relevo::edit

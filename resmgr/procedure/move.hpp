// The procedures that move resources with temporary location constraints.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "resmgr/procedure/procedure.hpp"

namespace relevo::procedure {

/// Where a resource must go.
struct MoveTarget {
  std::string resource;
  std::string node;       ///< the full name of a node that exists
  bool away = false;      ///< true: away from `node`; false: to `node`
  bool promoted = false;  ///< move only the promoted role
};

/// Moves a resource. It succeeds if the resource is at its target both before and after the constraint is removed.
///
/// The procedure does not predict the result. To refuse a move that cannot succeed, pass Procedure::planned_edits() to
/// the forecast first.
[[nodiscard]] Procedure move(MoveTarget target);

/// The ID prefix of the constraints of relocate().
inline constexpr std::string_view relocate_id_prefix = "pcs-relocate-";
/// Moves several resources to their nodes at once. Unlike move(), it does not replace earlier move constraints.
[[nodiscard]] Procedure relocate(std::vector<MoveTarget> targets);

}  // namespace relevo::procedure

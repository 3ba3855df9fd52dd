// Checks the edits of procedure::move() with the forecast.
#pragma once

#include "cli/session/move_simulation.hpp"
#include "resmgr/procedure/move.hpp"

namespace relevo::cli::session {

/// Calls check_move() for a move whose constraint is removed afterward.
inline Status check_planned_move(const cib::Document& document, const procedure::MoveTarget& target,
                                 const procedure::PlannedEdits& edits, const forecast::Conditions& conditions) {
  return check_move(
      document, {target.resource, target.node, target.away, edits.temporary, edits.final, target.promoted}, conditions);
}

}  // namespace relevo::cli::session

// Predicts the effect of a move or another change with the forecast.
// These functions do not change the cluster.
#pragma once

#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "resmgr/cib/apply.hpp"
#include "resmgr/forecast/conditions.hpp"

namespace relevo::cli::session {

/// A proposed `resource move`.
struct Move {
  std::string resource;
  std::string node;
  bool away = false;                                ///< true: away from `node`; false: to `node`
  std::vector<cib::Operation> add_constraint{};     ///< creates the location constraint
  std::vector<cib::Operation> remove_constraint{};  ///< removes the constraint; empty if it is kept
  bool promoted = false;                            ///< move only the promoted role
  std::string lifetime{};                           ///< the lifetime of the constraint, as the user typed it
};

/// Simulates the move. Fails if the resource would not move, or would not stay after the constraint is removed.
/// The error names the obstacles and the commands that remove them, and states that nothing was changed.
Status check_move(const cib::Document& document, const Move& move, const forecast::Conditions& conditions);

/// Returns the resources outside `named` whose planned node or action the operations would change.
/// With `only_stops`, returns only those that would no longer run.
Result<std::vector<std::string>> others_affected(const cib::Document& document,
                                                 const std::vector<cib::Operation>& operations,
                                                 const std::vector<std::string>& named, bool only_stops,
                                                 const forecast::Conditions& conditions);

}  // namespace relevo::cli::session

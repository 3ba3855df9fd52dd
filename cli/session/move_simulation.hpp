// Predicts the effect of a move or another change with the forecast, and finds failed actions afterwards.
// These functions do not change the cluster.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"
#include "resmgr/cib/apply.hpp"

namespace relevo::cli::session {

/// A proposed `resource move`.
struct Move {
  std::string resource;
  std::string node;
  bool away = false;                                ///< true: away from `node`; false: to `node`
  std::vector<cib::Operation> add_constraint{};     ///< creates the location constraint
  std::vector<cib::Operation> remove_constraint{};  ///< removes the constraint; empty if it is kept
};

/// Simulates the move. Fails if the resource would not move, or would not stay after the constraint is removed.
/// The error gives the reason and states that nothing was changed.
Status check_move(const cib::Document& document, const Move& move);

/// Returns the resources outside `named` whose planned node or action the operations would change.
/// With `only_stops`, returns only those that would no longer run.
Result<std::vector<std::string>> others_affected(const cib::Document& document,
                                                 const std::vector<cib::Operation>& operations,
                                                 const std::vector<std::string>& named, bool only_stops);

/// Returns a message such as "the stop of VIP on node 'n1' failed: reason". It is empty if no failure is recorded.
/// `action` is start or stop. For a group, clone or bundle, all primitives in it are searched.
[[nodiscard]] UserMessage failed_action(const cib::Document& document, const std::string& resource,
                                        std::string_view action);

}  // namespace relevo::cli::session

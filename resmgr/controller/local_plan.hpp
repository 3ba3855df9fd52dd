// How this node gives up what it runs when no DC can order it: the plan that a DC would make for a node that leaves,
// made from what this node knows by itself. It tells, too, what the cluster is not to touch. Nothing is carried out
// here.
#pragma once

#include <chrono>
#include <set>
#include <string>
#include <vector>

#include "resmgr/cib/document.hpp"
#include "resmgr/executor/operation.hpp"
#include "resmgr/planner/plan.hpp"

namespace relevo::controller {

/// What this node knows without the others.
struct LocalView {
  const cib::Document& cib;
  std::string node;                          ///< its name; empty: as the operations say
  std::vector<executor::Operation> actives;  ///< LocalHistory::actives()
  WallTime now;
  std::chrono::seconds utc_offset{0};
  bool may_plan = true;  ///< false in safe mode: resources are stopped without the scheduler, in no order
};

/// Active resources that are not managed, or in maintenance: they are left as they are, whatever becomes of the node.
[[nodiscard]] std::set<std::string> unmanaged_of(const LocalView& view);

/// Stops with all that a planned stop has, demotions and notifications before them, groups and orders in reverse. Each
/// active resource but `unmanaged` has its stop in it, also where the CIB says nothing of it or cannot be planned for.
/// `demote` false: what is promoted is stopped as it is, for its demotion has failed.
[[nodiscard]] planner::Plan plan_to_leave(const LocalView& view, const std::set<std::string>& unmanaged, bool demote);

}  // namespace relevo::controller

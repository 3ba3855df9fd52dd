// Simulates transitions on a copy of the CIB until the scheduler plans no more actions.
#pragma once

#include <string>
#include <vector>

#include "common/base/local_time.hpp"
#include "common/base/result.hpp"
#include "resmgr/explain/simulate_plan.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::explain {

/// One simulated transition: the plan, and the actions that were executed.
struct SimulatedTransition {
  scheduler::Plan plan;
  std::vector<scheduler::ActionId> executed;
};

/// The result of simulate_until_stable().
struct SimulationResult {
  cib::Document document;  ///< the CIB after the last round
  std::vector<SimulatedTransition> transitions;
  bool is_stable = false;  ///< the cluster became stable before the limit of `max_transitions` rounds was reached
};

/// Finds the state that the cluster reaches in the end, so only the holds that need an administrator apply.
/// Simulates at most `max_transitions` transitions. For `is_saved`, see scheduler::PlanOptions. Fails if the scheduler
/// fails.
Result<SimulationResult> simulate_until_stable(const cib::Document& document, LocalTime now, bool is_saved = false,
                                               std::size_t max_transitions = 12);

/// The role and the nodes of a resource, for a before-and-after table.
struct Position {
  std::string resource;  ///< the primitive's name in the history, which the instances of an anonymous clone share
  std::string state;     ///< `Started n1`, `Promoted n1; Unpromoted n2, n3` or `Stopped`
  bool operator==(const Position&) const = default;
};
/// Returns the current position of each primitive, in configuration order.
[[nodiscard]] std::vector<Position> positions(const cib::Document& document, LocalTime now);
[[nodiscard]] std::vector<Position> positions(const scheduler::ClusterState& cluster);

}  // namespace relevo::explain

// Simulates the execution of a plan. Each action succeeds unless a failure is injected. The results are written into
// the status section as the controller would write them, so the document can be the input of the next plan.
#pragma once

#include <chrono>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "common/base/time.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/model/ocf.hpp"
#include "resmgr/scheduler/plan.hpp"

namespace relevo::forecast {

/// An injected result, as with `crm_simulate --op-fail`: the matching operation returns `rc`.
struct InjectedResult {
  std::string resource;  ///< with or without a clone instance number
  std::string operation;
  std::chrono::milliseconds interval{0};
  std::string node;
  int rc = model::ocf_error;
};

struct SimulationOptions {
  std::vector<InjectedResult> injected_results;
  /// Marks a node as down after its shutdown, and confirms the fencing of a node (`node_fenced`). crm_simulate shows
  /// neither, so it leaves this unset.
  bool mark_nodes_down = false;
  /// The actions that fail, each with its new fail count. Only their dependents are skipped.
  std::map<scheduler::ActionId, int> fail_counts{};
  /// The actions that are skipped together with their dependents.
  std::set<scheduler::ActionId> skipped{};
};

/// The result of a simulation.
struct SimulatedPlan {
  std::vector<scheduler::ActionId> executed;  ///< the executed actions in order, including milestones
  /// The injected exit code of the last action in `executed`, if the simulation stopped there.
  std::optional<int> injected_rc{};
};

/// Returns the runnable actions in order, without those that the options skip.
[[nodiscard]] std::vector<scheduler::ActionId> actions_to_execute(const scheduler::Plan& plan,
                                                                  const SimulationOptions& options);

/// Simulates the runnable actions of `plan` and updates `document`. It stops after the first injected result.
SimulatedPlan simulate_plan(cib::Document& document, const scheduler::Plan& plan, WallTime now,
                            const SimulationOptions& options = {});

}  // namespace relevo::forecast

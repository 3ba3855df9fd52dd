// Simulates the execution of a plan. Each action succeeds unless a failure is injected. The results are written into
// the status section as the controller would write them, so the document can be the input of the next plan.
#pragma once

#include <chrono>
#include <span>
#include <string>
#include <vector>

#include "common/base/time.hpp"
#include "resmgr/cib/document.hpp"
#include "resmgr/scheduler/plan.hpp"

namespace relevo::advice {

/// An injected result, as with `crm_simulate --op-fail`: the matching operation returns `rc`.
struct Pretence {
  std::string resource;  ///< with or without a clone instance number
  std::string operation;
  std::chrono::milliseconds interval{0};
  std::string node;
  int rc = 1;
};

struct EnactOptions {
  std::vector<Pretence> pretences;
  /// Marks a node as down after its shutdown, and confirms the fencing of a node (`node_fenced`). crm_simulate shows
  /// neither, so it leaves this unset.
  bool nodes_leave = false;
};

/// The result of a simulation.
struct Enacted {
  std::vector<scheduler::ActionId> done;  ///< the executed actions in order, including milestones
  /// The injected exit code of the last action in `done`, if the simulation stopped there.
  std::optional<int> failed{};
};

/// Simulates the runnable actions of `plan` and updates `document`. It stops after the first injected result.
Enacted enact(cib::Document& document, const scheduler::Plan& plan, WallTime now, const EnactOptions& options = {});

}  // namespace relevo::advice

// An independent safety check of scheduler plans, for tests.
//
// The checker reads the CIB with its own code and takes the most cautious view of the operation history. It then looks
// for any execution order that the plan's graph allows and that breaks a safety rule. It uses the scheduler's plan
// types and none of its functions.
#pragma once

#include <string>
#include <vector>

#include "resmgr/cib/document.hpp"
#include "resmgr/scheduler/plan.hpp"

namespace relevo::plan_check {

/// One way in which a plan is unsafe.
struct Violation {
  /// The broken rule: `active-twice`, `promoted-max`, `promoted-node-max`, `clone-max`, `clone-node-max`, `capacity`,
  /// `anti-colocation`, `colocation`, `order`, `demote-before-stop`, `cancel-before-demote`, `fencing`, `unfencing`,
  /// `probe`, `recovery` or `graph`.
  std::string rule;
  std::string text;  ///< names the action and the resources involved
};

/// Checks a plan, including the actions on remote nodes. `document` is the CIB that the plan was made from.
/// Returns an empty list if the plan is safe.
[[nodiscard]] std::vector<Violation> check(const cib::Document& document, const scheduler::Plan& plan);

/// Returns one line for each violation.
[[nodiscard]] std::string to_string(const std::vector<Violation>& violations);

}  // namespace relevo::plan_check

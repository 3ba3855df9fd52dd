// Explains why an action is or is not in the plan, which actions it waits for, and which constraint causes each wait.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"
#include "resmgr/explain/explain.hpp"

namespace relevo::explain {

/// An action that must run before or after the explained action.
struct Dependency {
  scheduler::ActionId id = 0;
  std::string key, node;
  std::string constraint;  ///< the ID of the order constraint, or empty for an implicit ordering
};

/// One reason why an action is planned, blocked or not needed.
struct ActionReason {
  std::string_view cause;  ///< a category, such as `state` or `blocked`
  UserMessage message;
};

/// The explanation of one action.
struct ActionExplanation {
  scheduler::ActionId id = scheduler::no_entry;  ///< the index in the plan, or no_entry if it is not planned
  std::string key, node;
  UserMessage state;  ///< `in the plan`, `not needed`, `required, but not carried out`
  std::vector<ActionReason> reasons;
  std::vector<Dependency> waits_for, before;  ///< the actions that it waits for, and those that wait for it
};

/// Explains all actions that match `key`. The key has the form used in logs and by crm_simulate, such as `web_start_0`
/// or `web_start`. The suffix `@NODE` selects one node. The key of a group or clone selects the actions of its members.
/// Fails with not_found, and suggests a similar key, if nothing matches.
Result<std::vector<ActionExplanation>> explain_action(const SchedulerRun& scheduler_run, std::string_view key);

/// Returns the text that `relevo explain --action` prints.
[[nodiscard]] std::string text_of(const ActionExplanation& explanation);

}  // namespace relevo::explain

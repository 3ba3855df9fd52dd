// The plan as the transition engine, the controller and the commands read it. It has the content of scheduler::Plan,
// with names and parameters in place of table indexes. It holds no references to the CIB.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "common/base/time.hpp"
#include "common/message/message.hpp"
#include "resmgr/scheduler/plan.hpp"

namespace relevo::planner {

using ActionId = std::uint32_t;  ///< An index into Plan::actions.

/// The outcome for a primitive or a clone instance: one line of the transition summary.
struct Placement {
  std::string resource;
  std::string from;  ///< The current node, or empty.
  std::string to;    ///< The assigned node, or empty.
  scheduler::Verdict verdict = scheduler::Verdict::leave;
  UserMessage reason;                  ///< The reason as a short phrase. It can be empty.
  bool blocked = false;                ///< The change is wanted but is not executed in this plan.
  UserMessage details{};               ///< The nodes and roles: `n1 -> n2`, `Unpromoted -> Promoted n1`.
  std::vector<std::string> parents{};  ///< The groups, clones and bundles that contain it, innermost first.
  scheduler::HoldKind hold = scheduler::HoldKind::none;  ///< The kind of hold that blocks the change.
};

/// How an action is executed. `resource` runs an agent, and `fence` uses a fence device to fence or unfence a node.
/// `pseudo` is a milestone and runs nothing. `shutdown` lets a node leave, and `cancel` ends a recurring operation.
/// `clear_failures` and `delete_history` only change the CIB: they clear fail counts and delete a history.
enum class ActionKind : std::uint8_t { resource, pseudo, fence, shutdown, cancel, clear_failures, delete_history };

/// One action of the transition.
struct Action {
  ActionId id = 0;
  ActionKind kind = ActionKind::resource;
  std::string resource;  ///< The name in the executor and the history. Empty for fence and shutdown actions.
  std::string instance;  ///< For an anonymous clone, the name with its instance number. Otherwise as `resource`.
  std::string node;      ///< The node on which it runs, or the target of a fence action.
  std::string task;      ///< The operation name, such as start, stop, monitor or cancel.
  std::chrono::milliseconds interval{0};
  std::chrono::milliseconds timeout{20000};
  std::chrono::milliseconds start_delay{0};
  int expected_rc = 0;  ///< The OCF exit code that counts as success: 0, 7 (not running) or 8 (promoted).
  std::string on_fail;  ///< The `on-fail` attribute of the `op` element. Empty if it has none.
  std::map<std::string, std::string> parameters;  ///< The instance attributes.
  std::map<std::string, std::string> meta;        ///< The CRM_meta_* attributes without the prefix.
  std::string klass, provider, type;              ///< The resource agent.
  bool runnable = true;                           ///< If false, the action is shown but not executed.
  int priority = 0;             ///< INFINITY for post-notifications and the milestones before them. Otherwise 0.
  std::vector<ActionId> after;  ///< The actions that this one waits for.
  UserMessage reason;           ///< Why the action is in the plan, or why it is not runnable.
  /// For a start outside a clone: why this node was chosen. See model::placement_reasons.
  std::string placement_reason{};
  scheduler::HoldKind hold = scheduler::HoldKind::none;  ///< The kind of hold that makes the action not runnable.
};

/// The cluster options that limit and time the execution of a plan.
struct ExecutionLimits {
  int batch_limit{};        ///< The maximum of concurrent actions in the cluster. 0 or less means no limit.
  int node_action_limit{};  ///< The maximum of concurrent actions per node. With 0 or less, the controller decides.
  int migration_limit{};    ///< The maximum of concurrent live migrations from or to a node. Negative means no limit.
  std::chrono::milliseconds cluster_delay{};
  std::chrono::milliseconds recheck_interval{};
};

/// The result of one scheduler run.
struct Plan {
  std::vector<Placement> placements;  ///< One per instance, including those that do not change.
  std::vector<Action> actions;        ///< Sorted so that each action follows those in its `after`.
  ExecutionLimits limits;
  std::vector<UserMessage> warnings;
  std::optional<WallTime> recheck_at;  ///< When the plan may change without any change to the CIB.
};

}  // namespace relevo::planner

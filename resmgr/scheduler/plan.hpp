// The scheduler's answer as a value: what becomes of each resource, the actions, and what each waits for. It can be
// copied, compared and kept; nothing in it points into the document it was made from.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "common/base/time.hpp"
#include "common/message/message.hpp"

namespace relevo::scheduler {

using ActionId = std::uint32_t;                 ///< place in Plan::actions
inline constexpr std::uint32_t no_entry = ~0U;  ///< where a place in one of the plan's tables may be missing
using Attributes = std::vector<std::pair<std::string, std::string>>;  ///< sorted by name, each name once

/// What is asked of an agent, of a fence device, of a node, or of the record.
enum class Task : std::uint8_t {
  probe,    ///< a monitor that runs once, to learn what is there
  monitor,  ///< a recurring one
  start,
  stop,
  promote,
  demote,
  notify,
  migrate_to,
  migrate_from,
  reload,
  cancel,          ///< a recurring monitor ends; its interval is the action's
  forget,          ///< the history of a resource on a node is deleted
  clear_failures,  ///< its fail counts there are
  fence,
  unfence,
  shutdown,   ///< the node's cluster services end
  milestone,  ///< nobody does anything: it stands for many actions in the waits of others
};

/// What becomes of a resource, in the words of a summary.
enum class Verdict : std::uint8_t {
  leave,
  start,
  stop,
  move,
  migrate,
  restart,
  recover,
  reload,
  promote,
  demote,
  repromote
};

/// Why something is done, or is not. `subject` and `other` are places in the plan's tables, as the comment says.
enum class Why : std::uint8_t {
  none,
  wanted,              ///< the configuration asks for it
  no_place,            ///< no node is left for it, or it is disabled
  better_place,        ///< another node has the higher score
  definition_changed,  ///< its parameters
  device_changed,      ///< parameters of the fence device that unfences the node
  failed,              ///< it failed where it runs
  needs_restart,       ///< of resource `subject`, which it needs (task: which step of it)
  needs_missing,       ///< resource `subject` cannot do the step `task` that it needs
  node_lost,           ///< node `subject`
  node_standby,        ///< the same, for one in standby
  node_leaves,         ///< ... that shuts down
  no_quorum,
  no_fence_device,  ///< fencing is enabled, and nothing could fence
  quorum_freeze,
  together_with,  ///< resource `subject`, which has no place or cannot start
  active_twice,
  unmanaged,
  maintenance,
  guarded,        ///< node `subject` is lost, was not fenced, and may still run it
  locked,         ///< it stays down until node `subject` is back
  unknown_state,  ///< nobody asked node `subject` yet
  removed,        ///< it is no longer configured
  expired_failure,
  cannot_stop,   ///< resource `subject` cannot be stopped
  cannot_fence,  ///< node `subject`
  peer_gone,
  process_gone,
  join_refused,
  never_seen,
  asked_to_terminate,
  quorum_panic,     ///< a node is fenced
  active_there,     ///< fenced: resource `subject` may be active on it
  failed_there,     ///< fenced: resource `subject` failed there
  ticket_lost,      ///< fenced: resource `subject` depends on the ticket
  connection_lost,  ///< fenced: a remote node whose connection cannot be had again
  guest_unclean,    ///< fenced by restarting the container `subject`
  unfencing,        ///< required by the fence device `subject`
  loop,             ///< dropped: it would wait for itself
  storage_lost,     ///< node `subject` is unfenced again, because it was fenced without notice
};

/// What made the chosen node better than the second best. They are asked in this order.
enum class Decision : std::uint8_t { none, only_node, score, capacity, load, runs_there, name };

struct Because {
  Why why = Why::none;
  Task task = Task::milestone;
  std::uint32_t subject = no_entry;
  ActionId cause = no_entry;  ///< the action that this one follows from
  std::uint32_t node = no_entry;  ///< where a failure happened
};

/// How a hold affects an action.
enum class HoldKind : std::uint8_t {
  none,
  cannot_run,  ///< A fence or an action on a remote node cannot be executed. This includes its dependents.
  withheld,    ///< The action could be executed, but it is unsafe or premature.
  waiting,     ///< The action depends on a withheld action.
};

/// Why the last stage of the scheduler has blocked an action. See holds/holds.hpp.
struct Hold {
  HoldKind kind = HoldKind::none;
  UserMessage reason;
  UserMessage remedy{};  ///< A sentence that tells the administrator how to end the hold. It can be empty.
};

struct PlannedNode {
  std::string name, id;
};

/// One primitive, or one copy of it.
struct PlannedResource {
  std::string name;      ///< as the executor and the histories know it: copies of an anonymous clone share it
  std::string instance;  ///< which copy: `name:0`; else as `name`
  std::string standard, provider, type;
  Attributes meta;                  ///< CRM_meta_* of each of its actions, without the prefix
  std::vector<std::string> inside;  ///< the group, clone or bundle that it is part of, innermost first
  bool is_orphan = false;           ///< only a history has it, and not the configuration
};

struct Placement {
  std::uint32_t resource = no_entry;
  std::uint32_t from = no_entry, to = no_entry;  ///< nodes
  bool promotable = false, was_promoted = false, promoted = false;
  Verdict verdict = Verdict::leave;
  Decision decided_by = Decision::none;
  bool blocked = false;  ///< wanted, but not done in this plan
  Because because{};
  std::uint32_t hold = no_entry;  ///< An index into Plan::holds, if a hold blocks the change.
};

struct Action {
  Task task = Task::milestone;
  bool runnable = true;  ///< false: shown, but not done in this plan; nothing runnable waits for it
  bool urgent = false;   ///< done whatever else fails: it tells of what has happened
  std::int16_t expected_rc = 0;
  std::uint32_t resource = no_entry;  ///< none for fence, unfence, shutdown and most milestones
  std::uint32_t node = no_entry;      ///< the node that it concerns
  std::uint32_t via = no_entry;       ///< the cluster node that reaches a remote or guest node
  std::uint32_t peer = no_entry;      ///< the other end of a live migration
  std::uint32_t host = no_entry;      ///< where the container runs whose inside this is done in
  std::uint32_t parameters = no_entry, meta = no_entry, told = no_entry;  ///< Plan::attributes: see attributes_of()
  std::chrono::milliseconds interval{0}, timeout{20000}, start_delay{0};
  std::vector<ActionId> after;  ///< these must have succeeded first
  Because because;
  std::uint32_t hold = no_entry;  ///< An index into Plan::holds, if a hold blocks the action.
};

/// How fast the plan may be carried out, as the cluster's options say.
struct Pace {
  int batch_limit{};        ///< actions at once in the cluster; 0 = no limit
  int node_action_limit{};  ///< actions at once on one node; 0 = the controller's choice
  int migration_limit{};    ///< live migrations at once from or to one node; negative = no limit
  std::chrono::milliseconds cluster_delay{}, fencing_timeout{}, recheck_interval{};
  bool start_failure_is_fatal{};
};

struct Plan {
  std::vector<PlannedNode> nodes;
  std::vector<PlannedResource> resources;
  std::vector<Attributes> attributes;  ///< shared by actions
  std::vector<Placement> placements;   ///< in the order of the configuration, `leave` included
  std::vector<Action> actions;         ///< each behind those that it waits for
  std::vector<Hold> holds;             ///< shared by actions and placements
  Pace pace;
  std::vector<UserMessage> warnings;
  std::optional<WallTime> recheck_at;  ///< when the answer may change by itself
};

/// Returns whether the task makes a resource active or promoted on the action's node.
[[nodiscard]] constexpr bool activates(Task task) {
  return task == Task::start || task == Task::promote || task == Task::migrate_from;
}

/// Returns the hold that blocks the action, or null.
[[nodiscard]] inline const Hold* find_hold(const Plan& plan, const Action& action) {
  return action.hold == no_entry ? nullptr : &plan.holds[action.hold];
}
/// Returns the hold that blocks the change, or null.
[[nodiscard]] inline const Hold* find_hold(const Plan& plan, const Placement& placement) {
  return placement.hold == no_entry ? nullptr : &plan.holds[placement.hold];
}

/// The operation as graphs, histories and agents name it: `monitor` for a probe, `reload-agent`, `stonith`,
/// `do_shutdown`.
[[nodiscard]] std::string_view operation_name(Task task);
/// `RESOURCE_OPERATION_INTERVAL`, `stonith-NODE-reboot` and so on; what a milestone is called has no meaning to
/// anybody.
[[nodiscard]] std::string operation_key(const Plan& plan, const Action& action);
/// What the agent gets: instance attributes by their names, everything else as `CRM_meta_NAME`.
[[nodiscard]] Attributes attributes_of(const Plan& plan, const Action& action);

// The next three functions return the fixed output format of crm_simulate, which does not depend on the catalogue.

/// `Start`, `Move`, `Re-promote` ...: the first word of a line in a summary.
[[nodiscard]] std::string_view word(Verdict verdict);
/// What stands between the brackets of a summary's line: `n1 -> n2`, `Unpromoted -> Promoted n1`.
[[nodiscard]] std::string details(const Plan& plan, const Placement& placement);
/// One clause without a capital: `due to node availability` without its `due to`; empty when there is nothing to say.
[[nodiscard]] std::string text_of(const Plan& plan, const Because& because);

// The remaining functions return messages for the log, `relevo explain` and the web UI.

/// Returns word() as a message.
[[nodiscard]] UserMessage verdict_message(Verdict verdict);
/// Returns details() as a message.
[[nodiscard]] UserMessage details_message(const Plan& plan, const Placement& placement);
/// Returns text_of() as a message. It is empty if there is no reason.
[[nodiscard]] UserMessage reason_message(const Plan& plan, const Because& because);
/// Returns the reason of the action's hold. Without a hold, returns why the action is planned or blocked.
[[nodiscard]] UserMessage reason_message(const Plan& plan, const Action& action);
/// Returns the reason of the placement's hold. Without a hold, returns why the change is planned or blocked.
[[nodiscard]] UserMessage reason_message(const Plan& plan, const Placement& placement);

}  // namespace relevo::scheduler

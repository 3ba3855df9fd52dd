// Declares the stages after placement, which create the actions ("steps") and their dependencies ("waits"): fencing,
// resource operations, probes, monitors, notifications and cleanups. These stages never choose a node.
#pragma once

#include <set>
#include <vector>

#include "resmgr/scheduler/actions/instance_states.hpp"
#include "resmgr/scheduler/actions/rules.hpp"
#include "resmgr/scheduler/placement/placement.hpp"
#include "resmgr/scheduler/plan.hpp"
#include "resmgr/scheduler/scheduler.hpp"

namespace relevo::scheduler {

/// How the current state of one instance differs from its placement, without regard to other resources.
struct InstanceDiff {
  /// Whether the instance must be stopped and started (`running`), or demoted and promoted (`promoted`).
  RestartNeed running = RestartNeed::none, promoted = RestartNeed::none;
  Because because;
  bool repeat = false;       ///< A start is pending and is repeated.
  bool can_migrate = false;  ///< The instance can move by live migration.
  bool reload = false;       ///< Only reloadable parameters have changed.
  bool failed = false;       ///< The active instance has failed.
  bool stop_extra = false;   ///< It is active on its assigned node and on others. It is stopped only on the others.
  /// A live migration that has begun, and whose target is no longer the assigned node. It is completed first.
  std::optional<Migration> detour{};
  /// For the connection of a guest or bundle node: the node must be fenced by stopping its container.
  bool guest_lost = false;
  /// For an unfencing device: its parameters have changed, but see defers_device_changes().
  bool is_change_deferred = false;
};

using InstanceDiffs = Table<InstanceIndex, InstanceDiff>;
/// Compares each instance with its placement.
[[nodiscard]] InstanceDiffs diff_instances(const ClusterState& cluster, const PlacementResult& placement,
                                           const PlanOptions& options);

/// Returns the index of a resource in Plan::resources, which lists all instances first and then all resources.
[[nodiscard]] inline std::uint32_t plan_resource_index(const ClusterState& cluster, ResourceIndex resource) {
  return cluster.instances.next().value + resource.value;
}

/// Translates groups, clones, bundles, connections and constraints into states and rules.
[[nodiscard]] Rules make_rules(const ClusterState& cluster, const PlacementResult& placement,
                               const InstanceDiffs& diffs);

/// The strength of a dependency. If dependencies form a cycle, the weakest one is dropped.
///
/// - `soft`: an optimization or precaution. It is dropped without a warning.
/// - `optional`: an optional order, an ordered clone, an anti-colocation or the like.
/// - `mandatory`: a mandatory order or a group.
/// - `safety`: a safety rule of the scheduler itself, such as a stop before the start on another node.
enum class Strength : std::uint8_t { soft, optional, mandatory, safety };

/// A dependency: the action `then` runs only after the action `first` has succeeded.
struct Dependency {
  ActionId first = 0, then = 0;
  Strength strength = Strength::safety;
};

/// The actions of one instance. An action that is not planned is `no_entry`.
struct InstanceActions {
  ActionId start = no_entry, promote = no_entry, migrate_to = no_entry, migrate_from = no_entry, reload = no_entry;
  ActionId detour = no_entry;            ///< The migrate_to of an unfinished migration that `migrate_to` follows.
  std::vector<ActionId> stops, demotes;  ///< On a node that is fenced, these hold the fence action.
  std::vector<ActionId> probes, monitors;
};

/// The milestones of one kind of clone action and of its notifications. Dependent actions wait for them.
struct NotifyMilestones {
  ActionId pre_begin = no_entry;     ///< Precedes the pre-notifications.
  ActionId pre_done = no_entry;      ///< The pre-notifications have completed.
  ActionId actions_done = no_entry;  ///< The actions have completed.
  ActionId post_done = no_entry;     ///< The post-notifications have completed.
};

/// The milestones for each kind of action that has notifications.
struct NotifyPhases {
  NotifyMilestones demote, stop, start, promote;

  /// Returns true if no action has notifications.
  [[nodiscard]] bool empty() const {
    return demote.post_done == no_entry && stop.post_done == no_entry && start.post_done == no_entry &&
           promote.post_done == no_entry;
  }
};

/// The action graph under construction. It is not sorted and can contain cycles.
struct ActionGraph {
  std::vector<Action> actions;  ///< Action::after is empty until make_plan() fills it from `dependencies`.
  std::vector<Dependency> dependencies;
  std::vector<Attributes> attributes;
  Table<InstanceIndex, InstanceActions> instances;
  Table<ResourceIndex, NotifyPhases> notify_phases;
  Table<NodeIndex, ActionId> fences, unfences, shutdowns;  ///< `no_entry` for a node without such an action.
  /// Unfencing devices to probe again after the unfencing, so that the node's history records their new parameters.
  std::set<std::pair<ResourceIndex, NodeIndex>> outdated_devices;

  ActionId add(Action action) {
    actions.push_back(std::move(action));
    return static_cast<ActionId>(actions.size() - 1);
  }
  std::uint32_t add(Attributes set) {
    attributes.push_back(std::move(set));
    return static_cast<std::uint32_t>(attributes.size() - 1);
  }
  /// Makes `then` wait for `first`. Does nothing if either is `no_entry`, so callers need not check.
  void add_dependency(ActionId first, ActionId then, Strength strength = Strength::safety) {
    if (first != no_entry && then != no_entry && first != then) dependencies.push_back({first, then, strength});
  }
};

/// The results of all earlier stages, from which the actions are created.
struct SchedulingContext {
  const ClusterState& cluster;
  const PlacementResult& placement;
  const InstanceDiffs& diffs;
  const Rules& rules;
  const Table<StateIndex, StateChange>& changes;
  const PlanOptions& options;
};

/// Creates all actions and their dependencies.
[[nodiscard]] ActionGraph build_actions(const SchedulingContext& ctx);

// The parts of build_actions(). Each adds one kind of action with the dependencies that are specific to it.

/// Adds the fence and unfence actions that use fence devices.
void add_fences(const SchedulingContext& ctx, ActionGraph& graph);
/// Adds the start, stop, promote, demote, migration and reload actions, and the fencing of guest and bundle nodes.
void add_instance_actions(const SchedulingContext& ctx, ActionGraph& graph);
/// Adds a probe for each resource and node where the state is unknown.
void add_probes(const SchedulingContext& ctx, ActionGraph& graph);
/// Starts and cancels recurring monitors.
void add_monitors(const SchedulingContext& ctx, ActionGraph& graph);
/// Adds the actions that clear fail counts and delete histories.
void add_cleanups(const SchedulingContext& ctx, ActionGraph& graph);
/// Adds the clone notifications and their milestones.
void add_notifications(const SchedulingContext& ctx, ActionGraph& graph);
/// The notifications that the instances of a primitive receive.
///
/// `all` applies if notify=true is set on the clone, on the bundle or on the bundled primitive. `fenced_only` applies
/// if it is set only inside a clone. The instances are then notified only after fencing has stopped one of them.
enum class NotifyMode : std::uint8_t { none, fenced_only, all };
[[nodiscard]] NotifyMode notify_mode(const ClusterState& cluster, ResourceIndex resource);
/// Adds a shutdown action for each cluster node that has requested one and can leave.
void add_shutdowns(const SchedulingContext& ctx, ActionGraph& graph);
/// Adds the remaining dependencies. All other actions must exist.
void add_dependencies(const SchedulingContext& ctx, ActionGraph& graph);
/// Marks starts and promotions as not runnable if the resource may be active on a lost node within its guard time.
void block_during_guard_time(const SchedulingContext& ctx, ActionGraph& graph);

}  // namespace relevo::scheduler

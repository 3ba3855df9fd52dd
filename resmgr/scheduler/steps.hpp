// Declares the stages after placement, which create the actions ("steps") and their dependencies ("waits"): fencing,
// resource operations, probes, monitors, notifications and cleanups. These stages never choose a node.
#pragma once

#include <array>
#include <set>
#include <vector>

#include "resmgr/scheduler/places.hpp"
#include "resmgr/scheduler/plan.hpp"
#include "resmgr/scheduler/rules.hpp"
#include "resmgr/scheduler/scheduler.hpp"

namespace relevo::scheduler {

/// How the current state of one instance differs from its placement, without regard to other resources.
struct Need {
  /// Whether the instance must be stopped and started (`running`), or demoted and promoted (`promoted`).
  Renewal running = Renewal::none, promoted = Renewal::none;
  Because because;
  bool again = false;   ///< A start is pending and is repeated.
  bool live = false;    ///< The instance can move by live migration.
  bool reload = false;  ///< Only reloadable parameters have changed.
  bool failed = false;  ///< The active instance has failed.
  bool extra = false;   ///< It is active on its assigned node and on others. It is stopped only on the others.
  /// For the connection of a guest or bundle node: the node must be fenced by stopping its container.
  bool lost = false;
};

using Needs = Table<InstanceIndex, Need>;
/// Returns the fence devices that must unfence a node before anything runs there.
[[nodiscard]] std::vector<ResourceIndex> unfencing_devices(const Facts& facts);
/// Compares each instance with its placement. `is_saved` is PlanOptions::is_saved.
[[nodiscard]] Needs find_needs(const Facts& facts, const Places& places, bool is_saved);

/// Return the indexes of an instance's two states in Rules::states. Instance i has 2i (running) and 2i + 1 (promoted).
/// Compound states follow, starting at twice the number of instances.
[[nodiscard]] constexpr StateIndex running_state(InstanceIndex i) { return StateIndex(i.value * 2); }
[[nodiscard]] constexpr StateIndex promoted_state(InstanceIndex i) { return StateIndex(i.value * 2 + 1); }

/// Translates groups, clones, bundles, connections and constraints into states and rules.
[[nodiscard]] Rules make_rules(const Facts& facts, const Places& places, const Needs& needs);

/// The strength of a dependency. If dependencies form a cycle, the weakest one is dropped.
///
/// - `soft`: an optimization or precaution. It is dropped without a warning.
/// - `wish`: an optional order, an ordered clone, an anti-colocation or the like.
/// - `rule`: a mandatory order or a group.
/// - `ours`: a safety rule of the scheduler itself, such as a stop before the start on another node.
enum class Strength : std::uint8_t { soft, wish, rule, ours };

/// A dependency: the action `then` runs only after the action `first` has succeeded.
struct Wait {
  ActionId first = 0, then = 0;
  Strength strength = Strength::ours;
};

/// The actions of one instance. An action that is not planned is `no_entry`.
struct Path {
  ActionId start = no_entry, promote = no_entry, migrate_to = no_entry, migrate_from = no_entry, reload = no_entry;
  std::vector<ActionId> stops, demotes;  ///< On a node that is fenced, these hold the fence action.
  std::vector<ActionId> probes, monitors;
};

/// The milestones of one kind of clone action and of its notifications. Dependent actions wait for them.
struct Gate {
  ActionId opens = no_entry;  ///< Precedes the pre-notifications.
  ActionId told = no_entry;   ///< The pre-notifications have completed.
  ActionId done = no_entry;   ///< The actions have completed.
  ActionId over = no_entry;   ///< The post-notifications have completed.
};
/// The kinds of actions that have notifications, in execution order. The values are indexes into Gates.
enum class ToldStep : std::uint8_t { demote, stop, start, promote };
using Gates = std::array<Gate, 4>;

/// The action graph under construction. It is not sorted and can contain cycles.
struct Steps {
  std::vector<Action> actions;  ///< Action::after is empty until make_plan() fills it from `waits`.
  std::vector<Wait> waits;
  std::vector<Attributes> attributes;
  Table<InstanceIndex, Path> paths;
  Table<ResourceIndex, Gates> gates;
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
  void wait(ActionId first, ActionId then, Strength strength = Strength::ours) {
    if (first != no_entry && then != no_entry && first != then) waits.push_back({first, then, strength});
  }
};

/// The results of all earlier stages, from which the actions are created.
struct Decided {
  const Facts& facts;
  const Places& places;
  const Needs& needs;
  const Rules& rules;
  const Table<StateIndex, Course>& courses;
  const PlanOptions& options;
};

/// Creates all actions and their dependencies.
[[nodiscard]] Steps make_steps(const Decided& decided);

// The parts of make_steps(). Each adds one kind of action with the dependencies that are specific to it.

/// Adds the fence and unfence actions that use fence devices.
void add_fences(const Decided& decided, Steps& steps);
/// Adds the start, stop, promote, demote, migration and reload actions, and the fencing of guest and bundle nodes.
void add_paths(const Decided& decided, Steps& steps);
/// Adds a probe for each resource and node where the state is unknown.
void add_probes(const Decided& decided, Steps& steps);
/// Starts and cancels recurring monitors.
void add_monitors(const Decided& decided, Steps& steps);
/// Adds the actions that clear fail counts and delete histories.
void add_clean_up(const Decided& decided, Steps& steps);
/// Adds the clone notifications and their milestones.
void add_notices(const Decided& decided, Steps& steps);
/// The notifications that the instances of a primitive receive.
///
/// `all` applies if notify=true is set on the clone, on the bundle or on the bundled primitive. `of_losses` applies if
/// it is set only inside a clone. The instances are then notified only after fencing has stopped one of them.
enum class Notices : std::uint8_t { none, of_losses, all };
[[nodiscard]] Notices notices_for(const Facts& facts, ResourceIndex resource);
/// Adds a shutdown action for each cluster node that has requested one and can leave.
void add_shutdowns(const Decided& decided, Steps& steps);
/// Adds the remaining dependencies. All other actions must exist.
void add_waits(const Decided& decided, Steps& steps);
/// Marks starts and promotions as not runnable if the resource may be active on a lost node within its guard time.
void hold_guarded(const Decided& decided, Steps& steps);

}  // namespace relevo::scheduler

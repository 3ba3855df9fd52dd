// What each instance has to go through from where it is to where it shall be, and what else has to be done: fences,
// probes, monitors, notices. Where everything goes is known; nothing here chooses a node.
#pragma once

#include <array>
#include <set>
#include <vector>

#include "resmgr/scheduler/places.hpp"
#include "resmgr/scheduler/plan.hpp"
#include "resmgr/scheduler/rules.hpp"
#include "resmgr/scheduler/scheduler.hpp"

namespace relevo::scheduler {

/// How an instance differs from what it shall be, looked at alone.
struct Need {
  Renewal running = Renewal::none, promoted = Renewal::none;
  Because because;
  bool again = false;   ///< its start is in progress: start once more
  bool live = false;    ///< may go to its new place without a stop
  bool reload = false;  ///< only parameters changed that its agent can take over while it runs
  bool failed = false;  ///< what runs has failed
  bool extra = false;   ///< runs where it shall and elsewhere too; only the others have to stop
  bool lost =
      false;  ///< a connection to a guest that only a restart of its container brings back: all inside has ended
};

using Needs = Table<InstanceIndex, Need>;
/// Returns the fence devices that must unfence a node before anything runs there.
[[nodiscard]] std::vector<ResourceIndex> unfencing_devices(const Facts& facts);
[[nodiscard]] Needs find_needs(const Facts& facts, const Places& places, bool is_saved);

/// The states of an instance in Rules::states. States of several stand behind them.
[[nodiscard]] constexpr StateIndex running_state(InstanceIndex i) { return StateIndex(i.value * 2); }
[[nodiscard]] constexpr StateIndex promoted_state(InstanceIndex i) { return StateIndex(i.value * 2 + 1); }

/// Groups, clones, bundles, constraints, connections: everything that ties instances together, as rules.
[[nodiscard]] Rules make_rules(const Facts& facts, const Places& places, const Needs& needs);

/// In a loop the weakest wait is dropped: without a word one that is only better kept, then a wish of the
/// administrator, a rule of his, and ours.
enum class Strength : std::uint8_t { soft, wish, rule, ours };

/// "then" waits for "first".
struct Wait {
  ActionId first = 0, then = 0;
  Strength strength = Strength::ours;
};

/// The steps that an instance goes through; empty where there are none.
struct Path {
  ActionId start = no_entry, promote = no_entry, migrate_to = no_entry, migrate_from = no_entry, reload = no_entry;
  std::vector<ActionId> stops, demotes;  ///< a fence where one stands for the stop
  std::vector<ActionId> probes, monitors;
};

/// The milestones of one kind of clone action and of its notifications. Dependent actions wait for them.
struct Gate {
  ActionId opens = no_entry;  ///< before the pre-notifications
  ActionId told = no_entry;   ///< the pre-notifications have ended
  ActionId done = no_entry;   ///< the actions have ended
  ActionId over = no_entry;   ///< the post-notifications have ended
};
enum class ToldStep : std::uint8_t { demote, stop, start, promote };
using Gates = std::array<Gate, 4>;

struct Steps {
  std::vector<Action> actions;  ///< `after` is empty yet
  std::vector<Wait> waits;
  std::vector<Attributes> attributes;
  Table<InstanceIndex, Path> paths;
  Table<ResourceIndex, Gates> gates;
  Table<NodeIndex, ActionId> fences, unfences, shutdowns;  ///< or no_entry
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
  void wait(ActionId first, ActionId then, Strength strength = Strength::ours) {
    if (first != no_entry && then != no_entry && first != then) waits.push_back({first, then, strength});
  }
};

/// Everything that is known before the first step exists.
struct Decided {
  const Facts& facts;
  const Places& places;
  const Needs& needs;
  const Rules& rules;
  const Table<StateIndex, Course>& courses;
  const PlanOptions& options;
};

[[nodiscard]] Steps make_steps(const Decided& decided);

// The parts of make_steps(), in their order. Each adds steps of its kind, and the waits that come with them.
void add_fences(const Decided& decided, Steps& steps);
void add_paths(const Decided& decided, Steps& steps);
void add_probes(const Decided& decided, Steps& steps);
void add_monitors(const Decided& decided, Steps& steps);
void add_clean_up(const Decided& decided, Steps& steps);
void add_notices(const Decided& decided, Steps& steps);
/// What copies are told of each other. A clone says it for itself, for a bundle its content does. What says it inside a
/// clone that does not is told of lost copies alone.
enum class Notices : std::uint8_t { none, of_losses, all };
[[nodiscard]] Notices notices_for(const Facts& facts, ResourceIndex resource);
void add_shutdowns(const Decided& decided, Steps& steps);
void add_waits(const Decided& decided, Steps& steps);
/// What may still be active on a guarded node is not started or promoted elsewhere yet.
void hold_guarded(const Decided& decided, Steps& steps);

}  // namespace relevo::scheduler

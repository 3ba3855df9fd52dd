// Blocks the starts and promotions that would exceed a clone limit or a node's capacity, or break a mandatory
// colocation, given the instances that stay in place. Repeats evaluate_rules() until nothing more is blocked.
#include "resmgr/scheduler/actions/limits.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "resmgr/scheduler/input/attribute_sets.hpp"
#include "resmgr/scheduler/input/history_queries.hpp"

namespace relevo::scheduler {
namespace {

/// An instance on a node, in the started or the promoted role.
struct Occupant {
  InstanceIndex instance;
  NodeIndex node;
};
using Occupants = std::vector<Occupant>;

/// One pass over settled rules. It admits the planned starts and promotions one by one, and blocks the rest.
class LimitCheck {
 public:
  LimitCheck(const ClusterState& cluster, const PlacementResult& placement, const InstanceDiffs& diffs,
             const Table<StateIndex, StateChange>& changes, Rules& rules)
      : cluster_(cluster),
        placement_(placement),
        diffs_(diffs),
        changes_(changes),
        rules_(rules),
        active_(cluster.resources.size()),
        promoted_(cluster.resources.size()),
        on_node_(cluster.nodes.size()),
        colocations_(cluster.resources.size()) {}

  /// Returns true if it changed a state, so that the rules have to be settled again.
  bool run() {
    for (const Colocation& colocation : cluster_.colocations) {
      if (!colocation.score.is_minus_infinity() && !colocation.score.is_plus_infinity()) continue;
      colocations_[colocation.dependent].push_back(&colocation);
      colocations_[colocation.primary].push_back(&colocation);
    }
    for (const InstanceIndex i : cluster_.instances.indexes()) add_remaining(i);
    // A dependent can be admitted before its primary, so positive colocations are checked in a second loop.
    std::vector<std::pair<Occupant, Role>> admitted;
    for (const InstanceIndex i : cluster_.instances.indexes())
      for (const Role role : {Role::started, Role::promoted})
        if (const auto arrival = arrival_of(i, role); arrival && admit(*arrival, role))
          admitted.emplace_back(*arrival, role);
    for (const auto& [arrival, role] : admitted)
      if (const auto primary = missing_primary(arrival, role))
        block(arrival.instance, role, Why::together_with, plan_resource_index(cluster_, *primary));
    repeat_awaited_operations();
    keep_required_instances();
    break_migration_loops();
    return changed_;
  }

 private:
  [[nodiscard]] ResourceIndex primitive_of(InstanceIndex i) const { return cluster_.instances[i].resource; }
  [[nodiscard]] const Occupants& occupants(ResourceIndex primitive, Role role) const {
    return role == Role::promoted ? promoted_[primitive] : active_[primitive];
  }

  /// Counts an instance as present on a node.
  void add(Occupant occupant, Role role) {
    (role == Role::promoted ? promoted_ : active_)[primitive_of(occupant.instance)].push_back(occupant);
    if (role != Role::promoted) on_node_[occupant.node].push_back(occupant.instance);
  }

  /// Adds the places where the instance may still be active when the plan is complete.
  void add_remaining(InstanceIndex i) {
    const StateChange& run = changes_[running_state(i)];
    if (run.ends || run.migrates) return;
    for (const HistoryIndex r : cluster_.instances[i].active) {
      const ResourceHistory& history = cluster_.histories[r];
      if (const auto target = pending_migration_target(cluster_, history); target && !placement_.nodes[*target].fence)
        add({i, *target}, Role::started);
      const bool is_extra = diffs_[i].stop_extra && history.node != placement_.assignments[i].assigned;
      if (placement_.nodes[history.node].fence || is_extra) continue;
      add({i, history.node}, Role::started);
      const bool is_demoted = history.role == Role::promoted && changes_[promoted_state(i)].ends;
      if ((history.may_be_promoted() && !is_demoted) || has_unknown_role(cluster_, history))
        add({i, history.node}, Role::promoted);
    }
  }

  /// Returns where the instance enters the role in this plan. Repeating a pending operation does not count.
  [[nodiscard]] std::optional<Occupant> arrival_of(InstanceIndex i, Role role) const {
    const StateChange& change = changes_[role == Role::promoted ? promoted_state(i) : running_state(i)];
    if (!change.begins && !change.migrates) return std::nullopt;
    const NodeIndex node = *placement_.assignments[i].assigned;
    const Occupants& present = occupants(primitive_of(i), role);
    const auto is_same = [&](const Occupant& other) { return other.instance == i && other.node == node; };
    if (std::any_of(present.begin(), present.end(), is_same)) return std::nullopt;
    return Occupant{i, node};
  }

  /// Counts the arrival if no limit prevents it, and blocks it otherwise. Returns true if it was admitted.
  bool admit(Occupant arrival, Role role) {
    std::optional<InstanceIndex> blocker = check_clone_limits(arrival, role);
    if (!blocker && role == Role::started) blocker = check_capacity(arrival);
    if (!blocker) blocker = check_anti_colocations(arrival, role);
    if (blocker)
      block(arrival.instance, role, Why::cannot_stop, blocker->value);
    else
      add(arrival, role);
    return !blocker;
  }

  /// Prevents the instance from entering the role. `subject` is the index in Plan::resources that the reason names.
  void block(InstanceIndex i, Role role, Why why, std::uint32_t subject) {
    State& state = rules_.states[role == Role::promoted ? promoted_state(i) : running_state(i)];
    changed_ |= !state.cannot_begin;
    state.cannot_begin = true;
    state.because = {why, Task::start, subject, no_entry};
  }

  /// Returns true if the instance is in a place or role that placement did not choose for it.
  [[nodiscard]] bool is_misplaced(InstanceIndex i) const {
    const Assignment& assignment = placement_.assignments[i];
    const StateChange& run = changes_[running_state(i)];
    return assignment.is_held() || changes_[promoted_state(i)].end_blocked || run.end_blocked ||
           (!run.begins && !run.migrates && assignment.current != assignment.assigned);
  }

  /// Chooses the instance to name as the reason for a blocked action.
  [[nodiscard]] InstanceIndex blocking_instance(const std::vector<InstanceIndex>& instances,
                                                InstanceIndex fallback) const {
    const auto found =
        std::find_if(instances.begin(), instances.end(), [&](InstanceIndex i) { return is_misplaced(i); });
    return found != instances.end() ? *found : instances.empty() ? fallback : instances.front();
  }

  /// Checks clone-max and clone-node-max, or promoted-max and promoted-node-max. Like the following checks, it returns
  /// an instance that is in the way, or nothing if the arrival is allowed.
  [[nodiscard]] std::optional<InstanceIndex> check_clone_limits(Occupant arrival, Role role) const {
    const ResourceIndex primitive = primitive_of(arrival.instance);
    const Resource& resource = cluster_.resources[primitive];
    if (!enclosing_clone(cluster_, primitive) || resource.part == BundlePart::connection) return std::nullopt;
    std::vector<InstanceIndex> everywhere, here;
    for (const Occupant& other : occupants(primitive, role)) {
      everywhere.push_back(other.instance);
      if (other.node == arrival.node) here.push_back(other.instance);
    }
    const bool promotes = role == Role::promoted;
    if (here.size() >= (promotes ? resource.clone.promoted_node_max : resource.clone.node_max))
      return blocking_instance(here, arrival.instance);
    if (everywhere.size() >= (promotes ? resource.clone.promoted_max : resource.clone.max))
      return blocking_instance(everywhere, arrival.instance);
    return std::nullopt;
  }

  /// Checks each capacity that the arriving resource uses.
  [[nodiscard]] std::optional<InstanceIndex> check_capacity(Occupant arrival) const {
    if (cluster_.options.strategy == Strategy::plain) return std::nullopt;
    const auto amount = [](const std::vector<std::pair<std::string_view, int>>& amounts, std::string_view name) {
      const auto found = std::find_if(amounts.begin(), amounts.end(), [&](const auto& a) { return a.first == name; });
      return std::int64_t{found == amounts.end() ? 0 : found->second};
    };
    for (const auto& [name, needed] : cluster_.resources[primitive_of(arrival.instance)].utilization) {
      if (needed <= 0) continue;
      std::int64_t free = amount(cluster_.nodes[arrival.node].capacity, name);
      std::vector<InstanceIndex> users;
      for (const InstanceIndex other : on_node_[arrival.node])
        if (const auto used = amount(cluster_.resources[primitive_of(other)].utilization, name); used != 0) {
          free -= used;
          users.push_back(other);
        }
      if (needed > free) return blocking_instance(users, arrival.instance);
    }
    return std::nullopt;
  }

  /// Returns true if the nodes are the same, or have the same value of the colocation's `node-attribute`.
  [[nodiscard]] bool is_same_location(NodeIndex a, NodeIndex b, const Colocation& colocation) const {
    const auto site = [&](NodeIndex n) {
      return value_of(cluster_.nodes[n].attributes, colocation.node_attribute).value_or("");
    };
    return colocation.node_attribute.empty() ? a == b : site(a) == site(b);
  }

  /// Returns an instance of the resource that has the role on the node, as the colocation compares nodes.
  [[nodiscard]] std::optional<InstanceIndex> find_at(ResourceIndex resource, Role role, NodeIndex node,
                                                     const Colocation& colocation) const {
    for (const ResourceIndex primitive : primitives_of(cluster_, resource)) {
      // The connection of a bundle may run on any node. A colocation refers to the container.
      if (primitive != resource && cluster_.resources[primitive].part == BundlePart::connection) continue;
      for (const Occupant& other : occupants(primitive, role))
        if (is_same_location(other.node, node, colocation)) return other.instance;
    }
    return std::nullopt;
  }

  /// Checks mandatory anti-colocations in both directions.
  [[nodiscard]] std::optional<InstanceIndex> check_anti_colocations(Occupant arrival, Role role) const {
    if (cluster_.resources[primitive_of(arrival.instance)].part == BundlePart::connection) return std::nullopt;
    for (std::optional at = primitive_of(arrival.instance); at; at = cluster_.resources[*at].parent)
      for (const Colocation* c : colocations_[*at]) {
        const bool is_dependent = c->dependent == *at;
        const Role own_role = is_dependent ? c->dependent_role : c->primary_role;
        const Role other_role = is_dependent ? c->primary_role : c->dependent_role;
        if (!c->score.is_minus_infinity() || own_role != role || other_role == Role::unpromoted) continue;
        const auto other = find_at(is_dependent ? c->primary : c->dependent, other_role, arrival.node, *c);
        if (other && other != arrival.instance) return other;
      }
    return std::nullopt;
  }

  /// Returns a resource that the arriving one must be colocated with, and that will not be on the node.
  [[nodiscard]] std::optional<ResourceIndex> missing_primary(Occupant arrival, Role role) const {
    const auto is_bundled = [&](ResourceIndex r) {
      return cluster_.resources[top_of(cluster_, r)].kind == ResourceKind::bundle;
    };
    const ResourceIndex primitive = primitive_of(arrival.instance);
    if (is_bundled(primitive)) return std::nullopt;
    // A group member needs the previous member. The children of a group have consecutive indexes.
    if (const auto parent = cluster_.resources[primitive].parent; parent && role == Role::started) {
      const Resource& group = cluster_.resources[*parent];
      const ResourceIndex previous(primitive.value - 1);
      if (group.kind == ResourceKind::group && group.collocated && group.children.contains(previous) &&
          !find_at(previous, role, arrival.node, Colocation{}))
        return previous;
    }
    for (std::optional at = primitive; at; at = cluster_.resources[*at].parent)
      for (const Colocation* c : colocations_[*at]) {
        if (c->dependent != *at || !c->score.is_plus_infinity() || c->dependent_role != role || is_bundled(c->primary))
          continue;
        if (!find_at(c->primary, c->primary_role, arrival.node, *c)) return c->primary;
      }
    return std::nullopt;
  }

  /// No action may build on an instance whose promotion or stop is pending. The promotion is repeated, or the
  /// instance is restarted, so that the action has something to wait for.
  void repeat_awaited_operations() {
    const auto is_pending = [](const ResourceHistory& r) {
      return r.pending == AgentTask::promote || r.pending == AgentTask::stop;
    };
    if (std::none_of(cluster_.histories.begin(), cluster_.histories.end(), is_pending)) return;
    std::vector<StateIndex> awaited;
    for (const Rule& rule : rules_.rules)
      if (rule.kind == RuleKind::needs && rule.first.edge == Edge::begins && changes_[rule.then.state].begins)
        awaited.push_back(rule.first.state);
    while (!awaited.empty()) {
      const StateIndex index = awaited.back();
      awaited.pop_back();
      State& state = rules_.states[index];
      awaited.insert(awaited.end(), state.members.begin(), state.members.end());
      if (!state.members.empty() || !state.now || changes_[index].ends) continue;
      const InstanceIndex i(state.subject);
      for (const HistoryIndex r : cluster_.instances[i].active) {
        const AgentTask pending = cluster_.histories[r].pending;
        if (pending == AgentTask::promote && index == promoted_state(i)) changed_ |= !std::exchange(state.repeat, true);
        // With multiple-active=stop_unexpected, the dependents wait for the stop of the extra copy itself.
        // They do not build on a copy that only a failed probe suggests either.
        const auto incumbent = cluster_.instances[i].incumbent;
        const bool keeps_incumbent =
            incumbent && cluster_.histories[*incumbent].node == placement_.assignments[i].assigned;
        const bool is_extra_copy = (rules_.states[running_state(i)].restarts_dependents || keeps_incumbent) &&
                                   cluster_.histories[r].node != placement_.assignments[i].assigned;
        if (pending == AgentTask::stop && !is_extra_copy)
          changed_ |=
              std::exchange(rules_.states[running_state(i)].restart, RestartNeed::required) != RestartNeed::required;
      }
    }
  }

  /// A dependent that cannot be stopped keeps as many instances of a clone running as it needs. Without quorum,
  /// no-quorum-policy takes precedence.
  void keep_required_instances() {
    if (!cluster_.quorum && cluster_.options.no_quorum != QuorumPolicy::ignore) return;
    for (const StateIndex index : rules_.states.indexes()) {
      const State& compound = rules_.states[index];
      if (compound.min_members == 0 || !changes_[index].end_blocked) continue;
      std::vector<StateIndex> running = compound.members;
      std::erase_if(running, [&](StateIndex member) { return !rules_.states[member].now; });
      // Keep the members that stay anyway before any that would otherwise stop.
      std::stable_partition(running.begin(), running.end(), [&](StateIndex member) { return !changes_[member].ends; });
      running.resize(std::min<std::size_t>(running.size(), compound.min_members));
      for (const StateIndex member : running) changed_ |= !std::exchange(rules_.states[member].cannot_end, true);
    }
  }

  /// Returns the live migrations that must leave a node before the instance may migrate there.
  [[nodiscard]] std::vector<InstanceIndex> blocking_migrations(InstanceIndex i) const {
    std::vector<InstanceIndex> found;
    for (std::optional at = primitive_of(i); at; at = cluster_.resources[*at].parent)
      for (const Colocation* c : colocations_[*at]) {
        if (!c->score.is_minus_infinity()) continue;
        for (const ResourceIndex primitive : primitives_of(cluster_, c->dependent == *at ? c->primary : c->dependent))
          for (const InstanceIndex other : cluster_.resources[primitive].instances)
            if (changes_[running_state(other)].migrates && rules_.states[running_state(other)].can_migrate &&
                is_same_location(*placement_.assignments[other].current, *placement_.assignments[i].assigned, *c))
              found.push_back(other);
      }
    return found;
  }

  /// Anti-colocated resources cannot exchange their nodes by live migration, because each waits for the other to
  /// leave. One resource of each such loop is stopped and started instead.
  void break_migration_loops() {
    for (const InstanceIndex i : cluster_.instances.indexes()) {
      if (!changes_[running_state(i)].migrates) continue;
      std::set<InstanceIndex> awaited;
      for (std::vector<InstanceIndex> todo{i}; !todo.empty();) {
        const InstanceIndex at = todo.back();
        todo.pop_back();
        for (const InstanceIndex other : blocking_migrations(at))
          if (other != at && awaited.insert(other).second) todo.push_back(other);
      }
      if (awaited.contains(i)) changed_ |= std::exchange(rules_.states[running_state(i)].can_migrate, false);
    }
  }

  const ClusterState& cluster_;
  const PlacementResult& placement_;
  const InstanceDiffs& diffs_;
  const Table<StateIndex, StateChange>& changes_;
  Rules& rules_;
  Table<ResourceIndex, Occupants> active_, promoted_;  ///< By primitive: what remains or has been admitted.
  Table<NodeIndex, std::vector<InstanceIndex>> on_node_;
  Table<ResourceIndex, std::vector<const Colocation*>> colocations_;  ///< By resource: its mandatory colocations.
  bool changed_ = false;
};

}  // namespace

Table<StateIndex, StateChange> evaluate_within_limits(const ClusterState& cluster, const PlacementResult& placement,
                                                      const InstanceDiffs& diffs, Rules& rules) {
  // A blocked move leaves its resource on the old node, which can block further actions. Each pass sets at least one
  // more flag and none is ever cleared, so the loop ends. Nearly all plans need one pass.
  for (;;) {
    Table<StateIndex, StateChange> changes = evaluate_rules(rules);
    if (!LimitCheck(cluster, placement, diffs, changes, rules).run()) return changes;
  }
}

}  // namespace relevo::scheduler

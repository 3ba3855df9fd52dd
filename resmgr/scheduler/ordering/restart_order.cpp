// Finds the actions that a probe can make unnecessary, and those that must not wait.
#include "resmgr/scheduler/ordering/restart_order.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "resmgr/scheduler/input/unfencing.hpp"
#include "resmgr/scheduler/placement/resource_queries.hpp"

namespace relevo::scheduler {
namespace {

using States = std::vector<StateIndex>;

/// For each state, the states that its change can restart, and those whose change can restart it.
struct RestartGraph {
  Table<StateIndex, States> dependents, prerequisites;

  explicit RestartGraph(const Rules& rules) : dependents(rules.states.size()), prerequisites(rules.states.size()) {
    const auto connect = [&](StateIndex first, StateIndex then) {
      dependents[first].push_back(then);
      prerequisites[then].push_back(first);
    };
    for (const Rule& rule : rules.rules)
      if (rule.kind == RuleKind::forces_end) connect(rule.first.state, rule.then.state);
    for (const StateIndex compound : rules.states.indexes())
      for (const StateIndex member : rules.states[compound].members) connect(member, compound);
  }
};

/// Marks the given states and all states that the edges lead to. A state that stays as it is restarts no other one.
std::vector<bool> reachable(const SchedulingContext& ctx, States todo, const Table<StateIndex, States>& edges) {
  std::vector<bool> reached(edges.size(), false);
  while (!todo.empty()) {
    const StateIndex state = todo.back();
    todo.pop_back();
    const StateChange& change = ctx.changes[state];
    if (reached[state.value] || (change.holds && !change.begins && !change.ends)) continue;
    reached[state.value] = true;
    todo.insert(todo.end(), edges[state].begin(), edges[state].end());
  }
  return reached;
}

/// Pacemaker does not wait for the probes of a bundle, and `crm_simulate` reproduces that for a file.
bool waits_for_probes_of(const SchedulingContext& ctx, InstanceIndex instance) {
  const ResourceIndex top = top_of(ctx.cluster, ctx.cluster.instances[instance].resource);
  return ctx.options.holds || ctx.cluster.resources[top].kind != ResourceKind::bundle;
}

/// Returns true if more instances of the primitive are active or promoted than its clone allows.
bool exceeds_clone_limits(const SchedulingContext& ctx, ResourceIndex primitive) {
  const auto clone = enclosing_clone(ctx.cluster, primitive);
  if (!clone) return false;
  std::size_t active = 0;
  std::size_t promoted = 0;
  for (const InstanceIndex i : ctx.cluster.resources[primitive].instances) {
    active += ctx.cluster.instances[i].active.size();
    if (ctx.placement.assignments[i].current_role == Role::promoted) ++promoted;
  }
  const CloneOptions& limits = ctx.cluster.resources[*clone].clone;
  return active > limits.max || promoted > limits.promoted_max;
}

/// Returns true if the instance stops or is demoted because it lacks quorum or a ticket.
bool loses_permission(const SchedulingContext& ctx, InstanceIndex i) {
  const ClusterState& cluster = ctx.cluster;
  const ResourceIndex resource = cluster.instances[i].resource;
  const Assignment& assignment = ctx.placement.assignments[i];
  const bool loses_role = assignment.current_role == Role::promoted && assignment.assigned_role != Role::promoted;
  if (assignment.assigned && !loses_role) return false;
  if (lacks_quorum(cluster, cluster.resources[resource].options) && cluster.options.no_quorum != QuorumPolicy::freeze)
    return true;
  return std::ranges::any_of(cluster.ticket_constraints, [&](const TicketConstraint& constraint) {
    const Ticket& ticket = cluster.tickets[constraint.ticket];
    return (!ticket.granted || ticket.standby) && top_of(cluster, constraint.resource) == top_of(cluster, resource);
  });
}

/// Returns true if a second copy of the instance is active, or may become active without this partition's consent.
bool must_end_at_once(const SchedulingContext& ctx, InstanceIndex i) {
  const Instance& instance = ctx.cluster.instances[i];
  return instance.active.size() > 1 || exceeds_clone_limits(ctx, instance.resource) || loses_permission(ctx, i);
}

bool has_end(const InstanceActions& actions) { return !actions.stops.empty() || !actions.demotes.empty(); }

/// Adds the waits, except to the urgent actions and to everything that those wait for.
class Delays {
 public:
  Delays(const SchedulingContext& ctx, ActionGraph& graph)
      : graph_(graph), prerequisites_(graph.actions.size()), is_urgent_(graph.actions.size(), false) {
    for (const Dependency& one : graph.dependencies) prerequisites_[one.then].push_back(one.first);
    for (const NodeIndex n : ctx.cluster.nodes.indexes()) mark_urgent({graph.fences[n], graph.unfences[n]});
    for (const InstanceIndex i : ctx.cluster.instances.indexes()) {
      if (!has_end(graph.instances[i]) || !must_end_at_once(ctx, i)) continue;
      mark_urgent(graph.instances[i].demotes);
      mark_urgent(graph.instances[i].stops);
    }
  }

  /// Only a probe that begins at once has a limited duration, so nothing waits for the others.
  [[nodiscard]] bool begins_at_once(ActionId probe) const { return prerequisites_[probe].empty(); }

  void add(ActionId probed, const std::vector<ActionId>& actions) {
    for (const ActionId id : actions)
      if (id != no_entry && !is_urgent_[id] && graph_.actions[id].task != Task::fence)
        graph_.add_dependency(probed, id, Strength::soft);
  }

  /// Exempts an action and its prerequisites from the waits that are added afterward.
  /// The demote of another instance can precede it merely because of the cleanup, and is therefore not exempt.
  void mark_recovery(ActionId id) { mark_urgent({id}, false); }

 private:
  void mark_urgent(std::vector<ActionId> todo, bool includes_demotes = true) {
    while (!todo.empty()) {
      const ActionId id = todo.back();
      todo.pop_back();
      if (id == no_entry || is_urgent_[id]) continue;
      is_urgent_[id] = true;
      for (const ActionId first : prerequisites_[id])
        if (includes_demotes || graph_.actions[first].task != Task::demote) todo.push_back(first);
    }
  }

  ActionGraph& graph_;
  std::vector<std::vector<ActionId>> prerequisites_;
  std::vector<bool> is_urgent_;
};

/// The start of an unprobed resource restarts its dependents, and theirs.
/// One milestone for each state on the way keeps the number of dependencies linear.
void delay_dependents(const SchedulingContext& ctx, ActionGraph& graph, Delays& delays, const ActionsOfState& probes_of,
                      const ActionsOfState& ends_of) {
  States unknown;
  States restarting;
  for (const StateIndex index : ctx.rules.states.indexes()) {
    const State& state = ctx.rules.states[index];
    const auto own = InstanceState::at(ctx.cluster, index);
    if (!own || !state.later) continue;
    if (!state.now && !probes_of(index).empty() && waits_for_probes_of(ctx, own->instance())) unknown.push_back(index);
    if (ctx.changes[index].ends && state.restart != RestartNeed::required) restarting.push_back(index);
  }
  if (unknown.empty() || restarting.empty()) return;

  const RestartGraph restarts(ctx.rules);
  const auto follows_probe = reachable(ctx, unknown, restarts.dependents);
  const auto causes_restart = reachable(ctx, restarting, restarts.prerequisites);
  Table<StateIndex, ActionId> probed(ctx.rules.states.size(), no_entry);
  for (const StateIndex state : probed.indexes())
    if (follows_probe[state.value] && causes_restart[state.value]) probed[state] = graph.add(Action{});

  for (const StateIndex state : unknown)
    for (const ActionId probe : probes_of(state))
      if (delays.begins_at_once(probe)) graph.add_dependency(probe, probed[state], Strength::soft);
  for (const StateIndex state : probed.indexes())
    for (const StateIndex dependent : restarts.dependents[state])
      graph.add_dependency(probed[state], probed[dependent], Strength::soft);
  for (const StateIndex state : restarting) delays.add(probed[state], ends_of(state));
}

/// Returns the group of a primitive, or else the primitive itself.
ResourceIndex group_or_self(const ClusterState& cluster, ResourceIndex primitive) {
  const auto parent = cluster.resources[primitive].parent;
  return parent && cluster.resources[*parent].kind == ResourceKind::group ? *parent : primitive;
}

/// Returns the groups and the other primitives that are recovering from a failure, each with the node of that failure.
std::set<std::pair<ResourceIndex, NodeIndex>> failure_sites(const ClusterState& cluster) {
  std::set<std::pair<ResourceIndex, NodeIndex>> sites;
  for (const ResourceHistory& history : cluster.histories)
    if (history.failed()) sites.emplace(group_or_self(cluster, history.resource), history.node);
  // Once the failed member of a group has stopped, only its fail count shows why the other members move.
  for (const FailCount& count : cluster.fail_counts)
    if (!count.expired && !is_running(cluster, count.resource))
      sites.emplace(group_or_self(cluster, count.resource), count.node);
  return sites;
}

/// Keeps a failover from waiting for unrelated probes. The rest of the plan still waits for them.
///
/// A start is never exempt. It may follow the stop of a healthy resource that only the cleanup has caused.
void exempt_recoveries(const SchedulingContext& ctx, const ActionGraph& graph, Delays& delays) {
  const auto failures = failure_sites(ctx.cluster);
  for (const InstanceIndex i : ctx.cluster.instances.indexes()) {
    const Assignment& assignment = ctx.placement.assignments[i];
    const ResourceIndex unit = group_or_self(ctx.cluster, ctx.cluster.instances[i].resource);
    const auto must_leave = [&](ActionId id) {
      if (id == no_entry) return false;
      const NodeIndex node(graph.actions[id].node);
      return assignment.must_leave || !ctx.placement.nodes[node].available || failures.contains({unit, node});
    };
    const InstanceActions& actions = graph.instances[i];
    for (const auto& ends : {actions.demotes, actions.stops, {actions.migrate_to}})
      for (const ActionId id : ends)
        if (must_leave(id)) delays.mark_recovery(id);
  }
}

/// A cleanup also erases the stickiness and the role of a resource, which can change the placement of any other one.
void delay_all_after_cleanup(const SchedulingContext& ctx, ActionGraph& graph, Delays& delays) {
  ActionId probed = no_entry;
  for (const InstanceIndex i : ctx.cluster.instances.indexes())
    for (const ActionId probe : graph.instances[i].probes) {
      const Node& node = ctx.cluster.nodes[NodeIndex(graph.actions[probe].node)];
      if (node.kind != NodeKind::cluster || !delays.begins_at_once(probe)) continue;
      if (!has_erased_history(node, ctx.cluster.instances[i])) continue;
      if (probed == no_entry) probed = graph.add(Action{});
      graph.add_dependency(probe, probed, Strength::soft);
    }
  if (probed == no_entry) return;
  for (const InstanceActions& actions : graph.instances) {
    delays.add(probed, actions.demotes);
    delays.add(probed, actions.stops);
    delays.add(probed, {actions.migrate_to});
  }
  for (const NotifyPhases& phases : graph.notify_phases)
    delays.add(probed, {phases.demote.pre_begin, phases.stop.pre_begin});
}

}  // namespace

void order_restarts_after_probes(const SchedulingContext& ctx, ActionGraph& graph, const ActionsOfState& probes_of,
                                 const ActionsOfState& ends_of) {
  const auto has_probe = [](const InstanceActions& one) { return !one.probes.empty(); };
  if (std::ranges::none_of(graph.instances, has_probe) || std::ranges::none_of(graph.instances, has_end)) return;
  Delays delays(ctx, graph);
  delay_dependents(ctx, graph, delays, probes_of, ends_of);
  exempt_recoveries(ctx, graph, delays);
  delay_all_after_cleanup(ctx, graph, delays);
}

}  // namespace relevo::scheduler

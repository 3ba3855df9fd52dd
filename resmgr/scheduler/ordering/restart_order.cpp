// Follows the rules that force a restart. One milestone for each state on the way keeps the dependencies linear.
#include "resmgr/scheduler/ordering/restart_order.hpp"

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

}  // namespace

void order_restarts_after_probes(const SchedulingContext& ctx, ActionGraph& graph, const ActionsOfState& probes_of,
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
    for (const ActionId probe : probes_of(state)) graph.add_dependency(probe, probed[state], Strength::soft);
  for (const StateIndex state : probed.indexes())
    for (const StateIndex dependent : restarts.dependents[state])
      graph.add_dependency(probed[state], probed[dependent], Strength::soft);
  for (const StateIndex state : restarting)
    for (const ActionId end : ends_of(state))
      if (graph.actions[end].task != Task::fence) graph.add_dependency(probed[state], end, Strength::soft);
}

}  // namespace relevo::scheduler

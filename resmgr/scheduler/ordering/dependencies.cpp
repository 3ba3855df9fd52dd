// Adds the dependencies between actions. It translates the rules into dependencies, and adds those for probes, fencing,
// clones, utilization, anti-colocations, remote connections and shutdowns.
#include <algorithm>
#include <map>

#include "resmgr/scheduler/actions/actions.hpp"
#include "resmgr/scheduler/input/attribute_sets.hpp"
#include "resmgr/scheduler/input/unfencing.hpp"
#include "resmgr/scheduler/ordering/orphan_order.hpp"
#include "resmgr/scheduler/ordering/restart_order.hpp"
#include "resmgr/scheduler/ordering/unfencing_order.hpp"

namespace relevo::scheduler {
namespace {

using Ids = std::vector<ActionId>;

/// Builds the dependencies. Each method that run() calls handles one reason for waiting.
class OrderingBuilder {
 public:
  OrderingBuilder(const SchedulingContext& ctx, ActionGraph& actions) : ctx_(ctx), graph_(actions) {}
  void run();

 private:
  /// The context in which a rule refers to an event. It selects the actions that represent the event, because a live
  /// migration or an action with notifications consists of several.
  struct EventContext {
    bool as_first = false;                        ///< The event is the one that is waited for.
    bool other_moves = false;                     ///< The other state of the rule moves by live migration.
    bool weak = false;                            ///< The rule is optional.
    std::optional<ResourceIndex> common_clone{};  ///< The clone that contains both states, if there is one.
  };

  void order_by_rules();
  void order_after_probes();
  void order_after_fencing();
  void order_within_collectives();
  void order_clone_instances();
  [[nodiscard]] bool is_stop_before_migration(const Rule& rule) const;
  void serialize();
  void order_by_utilization();
  void order_anti_colocations();
  void collect_role(InstanceIndex i, Role role, bool arrives, Ids& to) const;
  void order_connections();
  void order_shutdowns();

  [[nodiscard]] bool migrates(StateIndex state) const { return ctx_.changes[state].migrates; }
  /// Returns the instance state that has this index, or nothing for a compound state.
  [[nodiscard]] std::optional<InstanceState> instance_state(StateIndex state) const {
    return InstanceState::at(ctx_.cluster, state);
  }
  bool collect_notify_milestone(InstanceIndex i, bool promoted, Edge edge, EventContext context, Ids& to) const;
  [[nodiscard]] std::optional<ResourceIndex> clone_of(StateIndex state) const;
  void collect(StateIndex state, Edge edge, EventContext context, Ids& to) const;
  [[nodiscard]] Ids actions_of(StateEvent event, EventContext context) const;
  [[nodiscard]] Ids probes_of(StateIndex state) const;
  [[nodiscard]] const Ids& demotion_actions(InstanceIndex i) const;
  [[nodiscard]] bool depends_on_fencing(InstanceIndex i, NodeIndex n) const;
  /// Returns an action that completes when all of `ids` have. For several, it is a milestone that equal lists share.
  ActionId after_all(const Ids& ids);
  /// Makes each action of `then` wait for all of `first`, except that a fence action never waits. A milestone between
  /// larger lists keeps the number of dependencies linear.
  void add_dependencies_between(const Ids& first, const Ids& then, Strength strength = Strength::safety);
  [[nodiscard]] bool is_fence(ActionId id) const { return graph_.actions[id].task == Task::fence; }

  const SchedulingContext& ctx_;
  ActionGraph& graph_;
  std::map<Ids, ActionId> milestones_;
};

/// Adds the notification milestone that represents an event of a clone with notify=true.
/// Returns true if the milestone replaces the instance's own actions.
///
/// Resources outside the clone wait for the post-notifications. If fencing stops or demotes the instance, the fence
/// action cannot wait, so the post-notifications wait in its place. Rules within one clone ignore notifications.
bool OrderingBuilder::collect_notify_milestone(InstanceIndex i, bool promoted, Edge edge, EventContext context,
                                               Ids& to) const {
  const ResourceIndex resource = ctx_.cluster.instances[i].resource;
  const NotifyPhases& phases = graph_.notify_phases[resource];
  if (phases.empty()) return false;
  if (context.common_clone == enclosing_clone(ctx_.cluster, resource)) return false;
  const InstanceActions& actions = graph_.instances[i];
  const Ids& ends = promoted ? actions.demotes : actions.stops;
  const bool happens = edge == Edge::ends ? !ends.empty() : (promoted ? actions.promote : actions.start) != no_entry;
  if (!happens) return false;
  const NotifyMilestones& phase =
      edge == Edge::ends ? (promoted ? phases.demote : phases.stop) : (promoted ? phases.promote : phases.start);
  if (context.as_first)
    to.push_back(phase.post_done);
  else if (edge == Edge::ends && is_fence(ends.front()))
    to.push_back(phase.actions_done);
  return context.as_first;
}

/// After a failed demote, only the stop proves that the instance is no longer promoted.
const Ids& OrderingBuilder::demotion_actions(InstanceIndex i) const {
  const auto& active = ctx_.cluster.instances[i].active;
  const bool needs_stop = std::any_of(active.begin(), active.end(),
                                      [&](HistoryIndex r) { return ctx_.cluster.histories[r].demote_failed; });
  return needs_stop ? graph_.instances[i].stops : graph_.instances[i].demotes;
}

/// Appends the actions that represent the beginning or the end of a state.
void OrderingBuilder::collect(StateIndex state, Edge edge, EventContext context, Ids& to) const {
  const auto add = [&](ActionId id) {
    if (id != no_entry) to.push_back(id);
  };
  const auto own = instance_state(state);
  // A compound state is represented by the actions of its members.
  if (!own) {
    for (const StateIndex member : ctx_.rules.states[state].members) collect(member, edge, context, to);
    return;
  }
  const InstanceIndex i = own->instance();
  const InstanceActions& actions = graph_.instances[i];
  const bool promoted = own->is_promoted();
  if (collect_notify_milestone(i, promoted, edge, context, to)) return;
  if (promoted) {
    if (edge == Edge::begins)
      add(actions.promote);
    else
      to.insert(to.end(), demotion_actions(i).begin(), demotion_actions(i).end());
    return;
  }
  if (!migrates(state)) {
    // With multiple-active=stop_unexpected, dependents can start again once the unexpected instance has stopped.
    const bool recovers_by_stops =
        context.as_first && ctx_.changes[state].restarts_dependents && actions.start == no_entry;
    if (edge == Edge::begins && !recovers_by_stops)
      add(actions.start);
    else
      to.insert(to.end(), actions.stops.begin(), actions.stops.end());
    return;
  }
  // A live migration has no start, and its stop comes last.
  // - Its beginning, if it waits, is the first migration action.
  // - Its beginning, if it is waited for, is the final stop. A dependent that also migrates waits only for
  // migrate_from.
  // - Its end is the final stop if both resources migrate, or if a mandatory rule waits for it.
  // - Otherwise its end, if it waits, is the first migration action.
  const ActionId arrives = actions.migrate_to != no_entry ? actions.migrate_to : actions.migrate_from;
  if (edge == Edge::begins) {
    if (!context.as_first)
      add(arrives);
    else if (context.other_moves)
      add(actions.migrate_from);
    else
      to.insert(to.end(), actions.stops.begin(), actions.stops.end());
  } else {
    if (context.other_moves || (context.as_first && !context.weak))
      to.insert(to.end(), actions.stops.begin(), actions.stops.end());
    else if (!context.as_first)
      add(arrives);
  }
}

/// Returns the actions that represent an event, sorted and without duplicates.
Ids OrderingBuilder::actions_of(StateEvent event, EventContext context) const {
  Ids ids;
  collect(event.state, event.edge, context, ids);
  std::sort(ids.begin(), ids.end());
  ids.erase(std::unique(ids.begin(), ids.end()), ids.end());
  return ids;
}

/// Returns the clone or bundle that a state belongs to. For a compound state, the first member decides.
std::optional<ResourceIndex> OrderingBuilder::clone_of(StateIndex state) const {
  if (const auto own = instance_state(state))
    return enclosing_clone(ctx_.cluster, ctx_.cluster.instances[own->instance()].resource);
  const std::vector<StateIndex>& members = ctx_.rules.states[state].members;
  return members.empty() ? std::nullopt : clone_of(members.front());
}

/// Returns the probes that could find the state to hold. There are none for connections. There are none for promoted
/// states either, because the plan does not expect a probe to find a promoted instance.
Ids OrderingBuilder::probes_of(StateIndex state) const {
  if (const auto own = instance_state(state)) {
    const InstanceIndex i = own->instance();
    return own->is_promoted() || ctx_.cluster.instances[i].remote_node ? Ids{} : graph_.instances[i].probes;
  }
  Ids all;
  for (const StateIndex member : ctx_.rules.states[state].members) {
    const Ids some = probes_of(member);
    all.insert(all.end(), some.begin(), some.end());
  }
  return all;
}

ActionId OrderingBuilder::after_all(const Ids& ids) {
  if (ids.size() == 1) return ids.front();
  const auto [it, is_new] = milestones_.try_emplace(ids, no_entry);
  if (is_new) {
    it->second = graph_.add(Action{});
    for (const ActionId id : ids) graph_.add_dependency(id, it->second);
  }
  return it->second;
}

void OrderingBuilder::add_dependencies_between(const Ids& first, const Ids& then, Strength strength) {
  if (first.empty() || then.empty()) return;
  const bool bundle = first.size() > 2 && then.size() > 1;
  const Ids from = bundle ? Ids{after_all(first)} : first;
  for (const ActionId y : then)
    for (const ActionId x : from)
      if (!is_fence(y)) graph_.add_dependency(x, y, strength);
}

/// Returns true if the rule would order a stop on a remote node before the migration of that node's connection.
/// Such a rule is skipped, and order_connections() makes the stop wait for the connection instead.
/// A live migration off the node is the exception. It keeps using the old connection until it has finished.
bool OrderingBuilder::is_stop_before_migration(const Rule& rule) const {
  const auto first = instance_state(rule.first.state), then = instance_state(rule.then.state);
  if (rule.then.edge != Edge::ends || !first || !then) return false;
  const auto& remote_node = ctx_.cluster.instances[then->instance()].remote_node;
  if (!remote_node || ctx_.cluster.nodes[*remote_node].kind != NodeKind::remote || !migrates(rule.then.state))
    return false;
  if (migrates(rule.first.state)) return false;
  const std::vector<HistoryIndex>& active = ctx_.cluster.instances[first->instance()].active;
  return std::any_of(active.begin(), active.end(),
                     [&](HistoryIndex r) { return ctx_.cluster.histories[r].node == *remote_node; });
}

/// Translates each rule that implies an order into dependencies between actions.
void OrderingBuilder::order_by_rules() {
  const auto is_bundle = [&](StateIndex state) {
    const auto clone = clone_of(state);
    return clone && ctx_.cluster.resources[*clone].kind == ResourceKind::bundle;
  };
  for (const Rule& rule : ctx_.rules.rules) {
    if (rule.kind == RuleKind::forces_end || (rule.kind == RuleKind::needs && rule.first.edge == Edge::ends)) continue;
    if (is_stop_before_migration(rule)) continue;
    if (rule.first.edge == Edge::ends && rule.then.edge == Edge::ends) {
      // A resource does not stop until its dependent has been probed, because the dependent may turn out to be active.
      // In a mandatory order, a dependent that will run again also waits for the probes of the resource.
      add_dependencies_between(probes_of(rule.first.state), actions_of(rule.then, {}), Strength::soft);
      const bool runs_again = ctx_.rules.states[rule.first.state].later;
      if (!rule.weak && runs_again && !is_bundle(rule.then.state))
        add_dependencies_between(probes_of(rule.then.state), actions_of(rule.first, {}), Strength::soft);
    }
    const bool first_moves = migrates(rule.first.state), then_moves = migrates(rule.then.state);
    const auto clone = clone_of(rule.first.state);
    const auto common_clone = clone && clone == clone_of(rule.then.state) ? clone : std::nullopt;
    const Ids first = actions_of(rule.first, {true, then_moves, rule.weak, common_clone});
    if (first.empty()) continue;
    const Ids then = actions_of(rule.then, {false, first_moves, rule.weak, common_clone});
    if (then.empty()) continue;
    // Many rules can refer to one compound state. A shared milestone keeps the number of dependencies linear.
    const bool shared = first.size() > 2 && !instance_state(rule.first.state);
    const auto is_connection = [&](StateIndex state) {
      const auto own = instance_state(state);
      return own && ctx_.cluster.instances[own->instance()].remote_node;
    };
    // A dependency on a connection must survive any cycle, because no action can run on a disconnected node.
    const Strength strength = rule.weak                                                           ? Strength::optional
                              : is_connection(rule.first.state) || is_connection(rule.then.state) ? Strength::safety
                                                                                                  : Strength::mandatory;
    add_dependencies_between(shared ? Ids{after_all(first)} : first, then, strength);
    // Fencing cannot wait for the dependents to stop. The fenced resource's next start waits for them instead.
    if (rule.then.edge == Edge::ends && is_fence(then.front()) && !is_fence(first.front()))
      add_dependencies_between(first, actions_of({rule.then.state, Edge::begins}, {}), strength);
  }
}

/// Makes each start, promotion, live migration and reload wait for all probes of the primitive, on all nodes.
/// Otherwise the resource could become active twice.
void OrderingBuilder::order_after_probes() {
  for (const ResourceIndex r : ctx_.cluster.resources.indexes()) {
    const Resource& resource = ctx_.cluster.resources[r];
    if (resource.kind != ResourceKind::primitive) continue;
    Ids probes;
    for (const InstanceIndex i : resource.instances)
      probes.insert(probes.end(), graph_.instances[i].probes.begin(), graph_.instances[i].probes.end());
    if (probes.empty()) continue;
    Ids then;
    for (const InstanceIndex i : resource.instances) {
      const InstanceActions& actions = graph_.instances[i];
      for (const ActionId id :
           {actions.start, actions.migrate_to, actions.reload, actions.start == no_entry ? actions.promote : no_entry})
        if (id != no_entry) then.push_back(id);
    }
    // The post-stop notifications also wait for the probes, so that all active instances are known.
    const ActionId stopped = graph_.notify_phases[r].stop.actions_done;
    if (stopped != no_entry) then.push_back(stopped);
    add_dependencies_between(probes, then);
    const ActionId pre_start_done = graph_.notify_phases[r].start.pre_done;
    if (pre_start_done != no_entry) add_dependencies_between(probes, {pre_start_done}, Strength::soft);
  }
  // A virtual machine migrates only after the connection of its guest node has been probed.
  for (const Node& node : ctx_.cluster.nodes)
    if (node.container && node.connection)
      for (const ActionId probe : graph_.instances[*node.connection].probes)
        graph_.add_dependency(probe, graph_.instances[*node.container].migrate_to);
}

/// Returns true if an instance that does not require fencing must still wait for the fencing of the node.
/// It waits if its state there is unknown, or if it is active there and must not be active twice.
bool OrderingBuilder::depends_on_fencing(InstanceIndex i, NodeIndex n) const {
  if (ctx_.cluster.nodes[n].kind == NodeKind::bundle) return false;  // A bundle node runs only its own primitive.
  const ResourceHistory* history = history_at(ctx_.cluster, i, n);
  const Resource& resource = ctx_.cluster.resources[ctx_.cluster.instances[i].resource];
  const bool may_run_twice = resource.is_fence_device() || ctx_.cluster.instances[i].remote_node ||
                             enclosing_clone(ctx_.cluster, ctx_.cluster.instances[i].resource);
  if (history == nullptr || history->role == Role::unknown) return true;
  return is_active(history->role) && !may_run_twice;
}

/// Makes starts wait for fencing. A resource with requires=fencing or unfencing waits for all fence actions, even if it
/// never ran on those nodes, because it may share storage with them. With requires=quorum, depends_on_fencing()
/// decides.
void OrderingBuilder::order_after_fencing() {
  Ids fences, needs_fencing;
  for (const ActionId id : graph_.fences)
    if (id != no_entry) fences.push_back(id);
  if (fences.empty()) return;
  for (const InstanceIndex i : graph_.instances.indexes()) {
    const InstanceActions& actions = graph_.instances[i];
    const ActionId migrating = actions.detour != no_entry ? actions.detour : actions.migrate_to;
    const ActionId arriving = actions.start != no_entry ? actions.start : migrating;
    const ActionId start =
        arriving != no_entry ? arriving : actions.promote;  // A lost node may have a promoted instance.
    const auto& remote_node = ctx_.cluster.instances[i].remote_node;
    const bool is_remote = remote_node && ctx_.cluster.nodes[*remote_node].kind == NodeKind::remote;
    const Requires needed = ctx_.cluster.resources[ctx_.cluster.instances[i].resource].options.requires_;
    if (start == no_entry || needed == Requires::nothing || (is_remote && actions.start == no_entry)) continue;
    // A remote connection can be taken over before its old host is fenced, because it holds no data.
    if (needed >= Requires::fencing && !is_remote) {
      needs_fencing.push_back(start);
      continue;
    }
    for (const ActionId fence : fences)
      if (depends_on_fencing(i, NodeIndex(graph_.actions[fence].node))) graph_.add_dependency(fence, start);
  }
  add_dependencies_between(fences, needs_fencing);
}

/// Orders the actions within a clone, bundle or group: demotes before stops, and stops before starts and promotions.
/// This keeps a clone within clone-max and promoted-max at all times.
void OrderingBuilder::order_within_collectives() {
  for (const Resource& resource : ctx_.cluster.resources) {
    if (resource.kind != ResourceKind::primitive || resource.instances.count < 2) continue;
    Ids demotes, promotes, stops, starts;
    const bool needs_fencing = resource.options.requires_ >= Requires::fencing;
    for (const InstanceIndex i : resource.instances) {
      const InstanceActions& actions = graph_.instances[i];
      demotes.insert(demotes.end(), actions.demotes.begin(), actions.demotes.end());
      for (const ActionId stop : actions.stops)
        if (needs_fencing || !is_fence(stop)) stops.push_back(stop);
      if (actions.promote != no_entry) promotes.push_back(actions.promote);
      if (actions.start != no_entry) starts.push_back(actions.start);
    }
    add_dependencies_between(demotes, stops);
    add_dependencies_between(demotes, promotes);
    add_dependencies_between(stops, promotes);
    add_dependencies_between(stops, starts);
    // If instances share a node, all of them start before any is promoted there.
    for (const ActionId start : starts)
      for (const ActionId promote : promotes)
        if (graph_.actions[start].node == graph_.actions[promote].node) graph_.add_dependency(start, promote);
  }
  // In a bundle, a promotion waits until the departing replicas have stopped, including their containers.
  for (const Resource& bundle : ctx_.cluster.resources) {
    if (bundle.kind != ResourceKind::bundle) continue;
    Ids stops, promotes;
    for (const ResourceIndex part : bundle.children)
      for (const InstanceIndex i : ctx_.cluster.resources[part].instances) {
        const InstanceActions& actions = graph_.instances[i];
        if (ctx_.cluster.resources[part].part != BundlePart::address)
          stops.insert(stops.end(), actions.stops.begin(), actions.stops.end());
        // With stop notifications, the promote itself waits for the stops. Otherwise its pre-notifications wait too.
        const NotifyPhases& phases = graph_.notify_phases[part];
        const bool notifies_stop = phases.stop.pre_begin != no_entry;
        const ActionId pre_promote = notifies_stop ? no_entry : phases.promote.pre_begin;
        if (actions.promote != no_entry) promotes.push_back(pre_promote == no_entry ? actions.promote : pre_promote);
      }
    add_dependencies_between(stops, promotes);
  }
  // Within one instance of a group, all demotes precede all stops, all stops precede all starts, and all starts precede
  // all promotions. A member stops only after the earlier members have been probed.
  for (const Resource& group : ctx_.cluster.resources) {
    if (group.kind != ResourceKind::group) continue;
    for (std::uint32_t k = 0; k < std::min(group.clone.max, max_instances); ++k) {
      Ids demotes, stops, starts, promotes, probes;
      for (const ResourceIndex member : group.children) {
        const auto& instances = ctx_.cluster.resources[member].instances;
        if (k >= instances.count) continue;
        const InstanceActions& actions = graph_.instances[instances[k]];
        // A probe can wait for an unfencing that waits for this stop. The order of the stops matters more.
        add_dependencies_between(probes, actions.stops, Strength::soft);
        probes.insert(probes.end(), actions.probes.begin(), actions.probes.end());
        demotes.insert(demotes.end(), actions.demotes.begin(), actions.demotes.end());
        for (const ActionId stop : actions.stops)
          if (!is_fence(stop)) stops.push_back(stop);
        if (actions.start != no_entry) starts.push_back(actions.start);
        if (actions.promote != no_entry) promotes.push_back(actions.promote);
      }
      add_dependencies_between(demotes, stops);
      add_dependencies_between(stops, starts, Strength::mandatory);
      add_dependencies_between(starts, promotes, Strength::mandatory);
    }
  }
}

/// Makes the instances of a clone with ordered=true start one after another, and stop in reverse order.
void OrderingBuilder::order_clone_instances() {
  for (const ResourceIndex r : ctx_.cluster.resources.indexes()) {
    const Resource& clone = ctx_.cluster.resources[r];
    if (clone.kind != ResourceKind::clone || !clone.clone.ordered) continue;
    std::map<std::uint32_t, std::pair<Ids, Ids>> by_number;  // The starts and the stops, by instance number.
    Ids probes;                                              // All active instances must be known before one stops.
    for (const ResourceIndex primitive : primitives_of(ctx_.cluster, r))
      for (const InstanceIndex i : ctx_.cluster.resources[primitive].instances) {
        const InstanceActions& actions = graph_.instances[i];
        auto& [starts, stops] = by_number[ctx_.cluster.instances[i].number];
        if (actions.start != no_entry) starts.push_back(actions.start);
        stops.insert(stops.end(), actions.stops.begin(), actions.stops.end());
        // A probe that waits for unfencing is skipped, because no instance is expected to run on that node.
        for (const ActionId probe : actions.probes)
          if (graph_.unfences[NodeIndex(graph_.actions[probe].node)] == no_entry) probes.push_back(probe);
      }
    Ids started, stopped;
    for (const auto& [number, actions] : by_number) {
      add_dependencies_between(started, actions.first, Strength::optional);
      add_dependencies_between(actions.second, stopped, Strength::optional);
      add_dependencies_between(probes, actions.second, Strength::optional);
      started = actions.first;
      if (!actions.second.empty()) stopped = actions.second;
    }
  }
}

/// In a sequential set with kind=Serialize, each member waits for the nearest earlier member that has something to do.
void OrderingBuilder::serialize() {
  for (const Order& order : ctx_.cluster.orders)
    for (const OrderSet& set : order.sets) {
      if (order.kind != OrderKind::serialize || !set.sequential) continue;
      Ids previous;
      for (const ResourceIndex member : set.members) {
        Ids first, last;  // These differ for a live migration, which has two actions.
        for (const ResourceIndex primitive : primitives_of(ctx_.cluster, member))
          for (const InstanceIndex i : ctx_.cluster.resources[primitive].instances) {
            const InstanceActions& actions = graph_.instances[i];
            if (set.task == AgentTask::start) {
              first.insert(first.end(),
                           {actions.start, actions.migrate_to != no_entry ? actions.migrate_to : actions.migrate_from});
              last.insert(last.end(), {actions.start, actions.migrate_from});
            } else {
              const Ids own = set.task == AgentTask::promote  ? Ids{actions.promote}
                              : set.task == AgentTask::demote ? actions.demotes
                                                              : actions.stops;
              first.insert(first.end(), own.begin(), own.end());
              last = first;
            }
          }
        std::erase(first, no_entry);
        std::erase(last, no_entry);
        add_dependencies_between(previous, first, Strength::optional);
        if (!last.empty()) previous = std::move(last);
      }
    }
}

/// With a placement-strategy, makes resources that use capacity leave a node before others arrive there.
void OrderingBuilder::order_by_utilization() {
  if (ctx_.cluster.options.strategy == Strategy::plain) return;
  // Live migrations can wait for each other in a cycle. They get a separate milestone, so that breaking the cycle does
  // not drop the dependencies on ordinary stops.
  Table<NodeIndex, Ids> stop_on(ctx_.cluster.nodes.size()), migrate_off(ctx_.cluster.nodes.size()),
      arrive(ctx_.cluster.nodes.size());
  for (const InstanceIndex i : graph_.instances.indexes()) {
    if (ctx_.cluster.resources[ctx_.cluster.instances[i].resource].utilization.empty()) continue;
    const InstanceActions& actions = graph_.instances[i];
    auto& leave = actions.migrate_to != no_entry ? migrate_off : stop_on;
    for (const ActionId stop : actions.stops) leave[NodeIndex(graph_.actions[stop].node)].push_back(stop);
    const NodeIndex to = ctx_.placement.assignments[i].assigned.value_or(NodeIndex(0));
    if (actions.start != no_entry) arrive[to].push_back(actions.start);
    if (actions.migrate_to != no_entry) arrive[to].push_back(actions.migrate_to);
  }
  for (const NodeIndex n : arrive.indexes())
    for (const Ids* leave : {&stop_on[n], &migrate_off[n]})
      if (!leave->empty() && !arrive[n].empty())
        add_dependencies_between({after_all(*leave)}, arrive[n], Strength::soft);
}

/// Appends the actions by which an instance enters (`arrives`) or leaves a role. The result can contain `no_entry`.
void OrderingBuilder::collect_role(InstanceIndex i, Role role, bool arrives, Ids& to) const {
  const InstanceActions& actions = graph_.instances[i];
  const auto add = [&](const Ids& ids) { to.insert(to.end(), ids.begin(), ids.end()); };
  const Ids start{actions.start}, promote{actions.promote};
  // After a cleanup, only the probe shows that the instance is not in that role.
  for (const ActionId probe : actions.probes)
    if (!arrives &&
        has_erased_history(ctx_.cluster.nodes[NodeIndex(graph_.actions[probe].node)], ctx_.cluster.instances[i]))
      to.push_back(probe);
  if (role == Role::promoted) return add(arrives ? promote : demotion_actions(i));
  add(arrives ? start : actions.stops);
  if (arrives) add({actions.migrate_to});
  if (role == Role::unpromoted) add(arrives ? actions.demotes : promote);
}

/// For each mandatory anti-colocation, makes one resource leave a node before the other arrives there.
void OrderingBuilder::order_anti_colocations() {
  // migrate_to runs on the source, but the resource arrives on the target.
  const auto site_of = [&](ActionId id, std::string_view attribute) {
    const Action& planned = graph_.actions[id];
    const Node& node = ctx_.cluster.nodes[NodeIndex(planned.task == Task::migrate_to ? planned.peer : planned.node)];
    return attribute.empty() ? node.name : value_of(node.attributes, attribute).value_or("");
  };
  const auto part = [&](ResourceIndex a, Role role_a, ResourceIndex b, Role role_b, std::string_view attribute) {
    Ids leaving, arriving;
    for (const ResourceIndex from : primitives_of(ctx_.cluster, a))
      for (const InstanceIndex i : ctx_.cluster.resources[from].instances) collect_role(i, role_a, false, leaving);
    for (const ResourceIndex to : primitives_of(ctx_.cluster, b))
      for (const InstanceIndex j : ctx_.cluster.resources[to].instances) collect_role(j, role_b, true, arriving);
    for (const ActionId x : leaving)
      for (const ActionId y : arriving) {
        if (x == no_entry || y == no_entry || is_fence(y) || site_of(x, attribute) != site_of(y, attribute)) continue;
        // A demote can be urgent. order_restarts_after_probes() delays the other ones.
        if (graph_.actions[x].task != Task::probe || graph_.actions[y].task != Task::demote)
          graph_.add_dependency(x, y, Strength::optional);
      }
  };
  for (const Colocation& c : ctx_.cluster.colocations) {
    if (!c.score.is_minus_infinity()) continue;
    part(c.primary, c.primary_role, c.dependent, c.dependent_role, c.node_attribute);
    part(c.dependent, c.dependent_role, c.primary, c.primary_role, c.node_attribute);
  }
}

/// Orders actions on remote, guest and bundle nodes relative to the actions of their connections.
void OrderingBuilder::order_connections() {
  // A resource that moves to such a node stops on its old node only after the connection is up.
  for (const InstanceIndex i : graph_.instances.indexes()) {
    const auto& wanted = ctx_.placement.assignments[i].assigned;
    if (graph_.instances[i].stops.empty() || !wanted || !ctx_.cluster.nodes[*wanted].connection) continue;
    const InstanceIndex connection = *ctx_.cluster.nodes[*wanted].connection;
    const InstanceActions& connection_actions = graph_.instances[connection];
    const Ids connected =
        migrates(running_state(connection)) ? connection_actions.stops : Ids{connection_actions.start};
    for (const ActionId stop : graph_.instances[i].stops)
      if (!is_fence(stop) && graph_.actions[stop].node != wanted->value)
        for (const ActionId first : connected) graph_.add_dependency(first, stop, Strength::optional);
  }
  // A stop on such a node waits until a lost connection is back, or until a remote connection has migrated.
  for (const InstanceActions& actions : graph_.instances)
    for (const ActionId stop : actions.stops) {
      const auto& connection = ctx_.cluster.nodes[NodeIndex(graph_.actions[stop].node)].connection;
      if (!connection || is_fence(stop)) continue;
      const InstanceActions& connection_actions = graph_.instances[*connection];
      if (connection_actions.stops.empty()) graph_.add_dependency(connection_actions.start, stop);
      const bool is_remote = ctx_.cluster.nodes[NodeIndex(graph_.actions[stop].node)].kind == NodeKind::remote;
      if (is_remote && migrates(running_state(*connection)) && actions.migrate_from == no_entry)
        for (const ActionId first : connection_actions.stops) graph_.add_dependency(first, stop);
    }
  // A connection stops only after the probes on its node have completed. If it migrates, the probes wait for it
  // instead.
  for (const InstanceActions& actions : graph_.instances)
    for (const ActionId probe : actions.probes) {
      const auto& connection = ctx_.cluster.nodes[NodeIndex(graph_.actions[probe].node)].connection;
      if (!connection || graph_.instances[*connection].start != no_entry) continue;
      const bool has_moved = migrates(running_state(*connection));
      for (const ActionId stop : graph_.instances[*connection].stops)
        if (!is_fence(stop)) has_moved ? graph_.add_dependency(stop, probe) : graph_.add_dependency(probe, stop);
    }
}

/// Makes the shutdown of a node wait for the actions on it, except monitors, probes, cancels and fail count cleanups.
void OrderingBuilder::order_shutdowns() {
  if (std::all_of(graph_.shutdowns.begin(), graph_.shutdowns.end(), [](ActionId id) { return id == no_entry; })) return;
  const std::size_t count = graph_.actions.size();
  for (ActionId id = 0; id < count; ++id) {
    const Action& action = graph_.actions[id];
    if (action.node == no_entry || action.task == Task::shutdown || action.task == Task::fence) continue;
    if (action.task == Task::clear_failures || action.task == Task::monitor || action.task == Task::probe ||
        action.task == Task::cancel)
      continue;
    graph_.add_dependency(id, graph_.shutdowns[NodeIndex(action.node)]);
  }
}

void OrderingBuilder::run() {
  order_by_rules();
  order_after_probes();
  order_after_fencing();
  order_before_unfencing(ctx_, graph_);
  order_orphan_stops(ctx_, graph_);
  order_within_collectives();
  order_clone_instances();
  serialize();
  order_by_utilization();
  order_anti_colocations();
  order_connections();
  order_shutdowns();
  order_restarts_after_probes(
      ctx_, graph_, [&](StateIndex state) { return probes_of(state); },
      [&](StateIndex state) { return actions_of({state, Edge::ends}, {}); });
}

}  // namespace

void add_dependencies(const SchedulingContext& ctx, ActionGraph& actions) { OrderingBuilder(ctx, actions).run(); }

}  // namespace relevo::scheduler

// Adds the dependencies between actions. It translates the rules into dependencies, and adds those for probes, fencing,
// clones, utilization, anti-colocations, remote connections and shutdowns.
#include <algorithm>
#include <map>

#include "resmgr/scheduler/attribute_sets.hpp"
#include "resmgr/scheduler/steps.hpp"

namespace relevo::scheduler {
namespace {

using Ids = std::vector<ActionId>;

/// Builds the dependencies. Each method that run() calls handles one reason for waiting.
class Waiting {
 public:
  Waiting(const Decided& d, Steps& steps) : d_(d), steps_(steps) {}
  void run();

 private:
  /// The context in which a rule refers to an event. It selects the actions that represent the event, because a live
  /// migration or an action with notifications consists of several.
  struct Look {
    bool as_first = false;                  ///< The event is the one that is waited for.
    bool other_moves = false;               ///< The other state of the rule moves by live migration.
    bool weak = false;                      ///< The rule is optional.
    std::optional<ResourceIndex> inside{};  ///< The clone that contains both states, if there is one.
  };

  void follow_rules();
  void wait_for_probes();
  void wait_for_fences();
  void hand_over();
  void go_one_by_one();
  [[nodiscard]] bool is_behind(const Rule& rule) const;
  void serialize();
  void make_room();
  void keep_apart();
  void collect_role(InstanceIndex i, Role role, bool arrives, Ids& to) const;
  void wait_for_connections();
  void leave_nodes();

  [[nodiscard]] bool moves(StateIndex state) const { return d_.courses[state].moves; }
  bool collect_gate(InstanceIndex i, bool leads, Turn turn, Look look, Ids& to) const;
  [[nodiscard]] std::optional<ResourceIndex> clone_of(StateIndex state) const;
  void collect(StateIndex state, Turn turn, Look look, Ids& to) const;
  [[nodiscard]] Ids steps_of(Moment moment, Look look) const;
  [[nodiscard]] Ids probes_of(StateIndex state) const;
  [[nodiscard]] const Ids& ends_of_promotion(InstanceIndex i) const;
  [[nodiscard]] bool waits_for(InstanceIndex i, NodeIndex n) const;
  /// Returns an action that completes when all of `ids` have. For several, it is a milestone that equal lists share.
  ActionId after_all(const Ids& ids);
  /// Makes each action of `then` wait for all of `first`, except that a fence action never waits. A milestone between
  /// larger lists keeps the number of dependencies linear.
  void all_wait(const Ids& first, const Ids& then, Strength strength = Strength::ours);
  [[nodiscard]] bool is_fence(ActionId id) const { return steps_.actions[id].task == Task::fence; }

  const Decided& d_;
  Steps& steps_;
  std::map<Ids, ActionId> milestones_;
};

/// Adds the notification milestone that represents an event of a clone with notify=true.
/// Returns true if the milestone replaces the instance's own actions.
///
/// Resources outside the clone wait for the post-notifications. If fencing stops or demotes the instance, the fence
/// action cannot wait, so the post-notifications wait in its place. Rules within one clone ignore notifications.
bool Waiting::collect_gate(InstanceIndex i, bool leads, Turn turn, Look look, Ids& to) const {
  const ResourceIndex resource = d_.facts.instances[i].resource;
  const Gates& gates = steps_.gates[resource];
  if (std::all_of(gates.begin(), gates.end(), [](const Gate& g) { return g.over == no_entry; })) return false;
  if (look.inside == copied_by(d_.facts, resource)) return false;
  const Path& path = steps_.paths[i];
  const Ids& ends = leads ? path.demotes : path.stops;
  const bool happens = turn == Turn::ends ? !ends.empty() : (leads ? path.promote : path.start) != no_entry;
  if (!happens) return false;
  const ToldStep kind = turn == Turn::ends ? (leads ? ToldStep::demote : ToldStep::stop)
                        : leads            ? ToldStep::promote
                                           : ToldStep::start;
  const Gate& gate = gates[static_cast<std::size_t>(kind)];
  if (look.as_first)
    to.push_back(gate.over);
  else if (turn == Turn::ends && is_fence(ends.front()))
    to.push_back(gate.done);
  return look.as_first;
}

/// After a failed demote, only the stop proves that the instance is no longer promoted.
const Ids& Waiting::ends_of_promotion(InstanceIndex i) const {
  const auto& active = d_.facts.instances[i].active;
  const bool needs_stop =
      std::any_of(active.begin(), active.end(), [&](RecordIndex r) { return d_.facts.records[r].demote_failed; });
  return needs_stop ? steps_.paths[i].stops : steps_.paths[i].demotes;
}

/// Appends the actions that represent the beginning or the end of a state.
void Waiting::collect(StateIndex state, Turn turn, Look look, Ids& to) const {
  const auto add = [&](ActionId id) {
    if (id != no_entry) to.push_back(id);
  };
  // A compound state is represented by the actions of its members. The lower indexes are 2i for the running state and
  // 2i + 1 for the promoted state of instance i.
  if (state.value >= d_.facts.instances.size() * 2) {
    for (const StateIndex member : d_.rules.states[state].members) collect(member, turn, look, to);
    return;
  }
  const InstanceIndex i(state.value / 2);
  const Path& path = steps_.paths[i];
  const bool leads = state.value % 2 == 1;
  if (collect_gate(i, leads, turn, look, to)) return;
  if (leads) {
    if (turn == Turn::begins)
      add(path.promote);
    else
      to.insert(to.end(), ends_of_promotion(i).begin(), ends_of_promotion(i).end());
    return;
  }
  if (!moves(state)) {
    // With multiple-active=stop_unexpected, dependents can start again once the unexpected instance has stopped.
    const bool recovers_by_stops = look.as_first && d_.courses[state].disturbed && path.start == no_entry;
    if (turn == Turn::begins && !recovers_by_stops)
      add(path.start);
    else
      to.insert(to.end(), path.stops.begin(), path.stops.end());
    return;
  }
  // A live migration has no start, and its stop comes last.
  // - Its beginning, if it waits, is the first migration action.
  // - Its beginning, if it is waited for, is the final stop. A dependent that also migrates waits only for
  // migrate_from.
  // - Its end is the final stop if both resources migrate, or if a mandatory rule waits for it.
  // - Otherwise its end, if it waits, is the first migration action.
  const ActionId arrives = path.migrate_to != no_entry ? path.migrate_to : path.migrate_from;
  if (turn == Turn::begins) {
    if (!look.as_first)
      add(arrives);
    else if (look.other_moves)
      add(path.migrate_from);
    else
      to.insert(to.end(), path.stops.begin(), path.stops.end());
  } else {
    if (look.other_moves || (look.as_first && !look.weak))
      to.insert(to.end(), path.stops.begin(), path.stops.end());
    else if (!look.as_first)
      add(arrives);
  }
}

/// Returns the actions that represent an event, sorted and without duplicates.
Ids Waiting::steps_of(Moment moment, Look look) const {
  Ids ids;
  collect(moment.state, moment.turn, look, ids);
  std::sort(ids.begin(), ids.end());
  ids.erase(std::unique(ids.begin(), ids.end()), ids.end());
  return ids;
}

/// Returns the clone or bundle that a state belongs to. For a compound state, the first member decides.
std::optional<ResourceIndex> Waiting::clone_of(StateIndex state) const {
  while (state.value >= d_.facts.instances.size() * 2) {
    if (d_.rules.states[state].members.empty()) return std::nullopt;
    state = d_.rules.states[state].members.front();
  }
  return copied_by(d_.facts, d_.facts.instances[InstanceIndex(state.value / 2)].resource);
}

/// Returns the probes that could find the state to hold. There are none for connections and for promoted states (odd
/// indexes), because the plan does not expect a probe to find a promoted instance.
Ids Waiting::probes_of(StateIndex state) const {
  if (state.value < d_.facts.instances.size() * 2) {
    const InstanceIndex i(state.value / 2);
    return state.value % 2 == 1 || d_.facts.instances[i].makes ? Ids{} : steps_.paths[i].probes;
  }
  Ids all;
  for (const StateIndex member : d_.rules.states[state].members) {
    const Ids some = probes_of(member);
    all.insert(all.end(), some.begin(), some.end());
  }
  return all;
}

ActionId Waiting::after_all(const Ids& ids) {
  if (ids.size() == 1) return ids.front();
  const auto [it, is_new] = milestones_.try_emplace(ids, no_entry);
  if (is_new) {
    it->second = steps_.add(Action{});
    for (const ActionId id : ids) steps_.wait(id, it->second);
  }
  return it->second;
}

void Waiting::all_wait(const Ids& first, const Ids& then, Strength strength) {
  if (first.empty() || then.empty()) return;
  const bool bundle = first.size() > 2 && then.size() > 1;
  const Ids from = bundle ? Ids{after_all(first)} : first;
  for (const ActionId y : then)
    for (const ActionId x : from)
      if (!is_fence(y)) steps_.wait(x, y, strength);
}

/// Returns true if the rule would order a stop on a remote node before the migration of that node's connection.
/// Such a rule is skipped, and wait_for_connections() makes the stop wait for the connection instead.
/// A live migration off the node is the exception. It keeps using the old connection until it has finished.
bool Waiting::is_behind(const Rule& rule) const {
  const std::size_t own = d_.facts.instances.size() * 2;
  if (rule.then.turn != Turn::ends || rule.then.state.value >= own || rule.first.state.value >= own) return false;
  const auto& makes = d_.facts.instances[InstanceIndex(rule.then.state.value / 2)].makes;
  if (!makes || d_.facts.nodes[*makes].kind != NodeKind::remote || !moves(rule.then.state)) return false;
  if (moves(rule.first.state)) return false;
  const std::vector<RecordIndex>& active = d_.facts.instances[InstanceIndex(rule.first.state.value / 2)].active;
  return std::any_of(active.begin(), active.end(), [&](RecordIndex r) { return d_.facts.records[r].node == *makes; });
}

/// Translates each rule that implies an order into dependencies between actions.
void Waiting::follow_rules() {
  const auto is_bundle = [&](StateIndex state) {
    const auto clone = clone_of(state);
    return clone && d_.facts.resources[*clone].kind == ResourceKind::bundle;
  };
  for (const Rule& rule : d_.rules.rules) {
    if (rule.kind == RuleKind::entails || (rule.kind == RuleKind::needs && rule.first.turn == Turn::ends)) continue;
    if (is_behind(rule)) continue;
    if (rule.first.turn == Turn::ends && rule.then.turn == Turn::ends) {
      // A resource does not stop until its dependent has been probed, because the dependent may turn out to be active.
      // In a mandatory order, a dependent that will run again also waits for the probes of the resource.
      all_wait(probes_of(rule.first.state), steps_of(rule.then, {}), Strength::soft);
      const bool returns = d_.rules.states[rule.first.state].later;
      if (!rule.weak && returns && !is_bundle(rule.then.state))
        all_wait(probes_of(rule.then.state), steps_of(rule.first, {}), Strength::soft);
    }
    const bool first_moves = moves(rule.first.state), then_moves = moves(rule.then.state);
    const auto clone = clone_of(rule.first.state);
    const auto inside = clone && clone == clone_of(rule.then.state) ? clone : std::nullopt;
    const Ids first = steps_of(rule.first, {true, then_moves, rule.weak, inside});
    if (first.empty()) continue;
    const Ids then = steps_of(rule.then, {false, first_moves, rule.weak, inside});
    if (then.empty()) continue;
    // Many rules can refer to one compound state. A shared milestone keeps the number of dependencies linear.
    const bool shared = first.size() > 2 && rule.first.state.value >= d_.facts.instances.size() * 2;
    const auto is_link = [&](StateIndex state) {
      return state.value < d_.facts.instances.size() * 2 && d_.facts.instances[InstanceIndex(state.value / 2)].makes;
    };
    // A dependency on a connection must survive any cycle, because no action can run on a disconnected node.
    const Strength strength = rule.weak                                               ? Strength::wish
                              : is_link(rule.first.state) || is_link(rule.then.state) ? Strength::ours
                                                                                      : Strength::rule;
    all_wait(shared ? Ids{after_all(first)} : first, then, strength);
    // Fencing cannot wait for the dependents to stop. The fenced resource's next start waits for them instead.
    if (rule.then.turn == Turn::ends && is_fence(then.front()) && !is_fence(first.front()))
      all_wait(first, steps_of({rule.then.state, Turn::begins}, {}), strength);
  }
}

/// Makes each start, promotion, live migration and reload wait for all probes of the primitive, on all nodes.
/// Otherwise the resource could become active twice.
void Waiting::wait_for_probes() {
  for (const ResourceIndex r : d_.facts.resources.indexes()) {
    const Resource& resource = d_.facts.resources[r];
    if (resource.kind != ResourceKind::primitive) continue;
    Ids probes;
    for (const InstanceIndex i : resource.instances)
      probes.insert(probes.end(), steps_.paths[i].probes.begin(), steps_.paths[i].probes.end());
    if (probes.empty()) continue;
    Ids then;
    for (const InstanceIndex i : resource.instances) {
      const Path& path = steps_.paths[i];
      for (const ActionId id :
           {path.start, path.migrate_to, path.reload, path.start == no_entry ? path.promote : no_entry})
        if (id != no_entry) then.push_back(id);
    }
    // The post-stop notifications also wait for the probes, so that all active instances are known.
    const ActionId stopped = steps_.gates[r][static_cast<std::size_t>(ToldStep::stop)].done;
    if (stopped != no_entry) then.push_back(stopped);
    all_wait(probes, then);
    const ActionId told = steps_.gates[r][static_cast<std::size_t>(ToldStep::start)].told;
    if (told != no_entry) all_wait(probes, {told}, Strength::soft);
  }
  // A virtual machine migrates only after the connection of its guest node has been probed.
  for (const Node& node : d_.facts.nodes)
    if (node.container && node.connection)
      for (const ActionId probe : steps_.paths[*node.connection].probes)
        steps_.wait(probe, steps_.paths[*node.container].migrate_to);
}

/// Returns true if an instance that does not require fencing must still wait for the fencing of the node.
/// It waits if its state there is unknown, or if it is active there and must not be active twice.
bool Waiting::waits_for(InstanceIndex i, NodeIndex n) const {
  if (d_.facts.nodes[n].kind == NodeKind::inside) return false;  // A bundle node runs only its own primitive.
  const Record* record = record_at(d_.facts, i, n);
  const Resource& resource = d_.facts.resources[d_.facts.instances[i].resource];
  const bool may_run_twice =
      resource.is_fence_device() || d_.facts.instances[i].makes || copied_by(d_.facts, d_.facts.instances[i].resource);
  if (record == nullptr || record->role == Role::unknown) return true;
  return is_active(record->role) && !may_run_twice;
}

/// Makes starts wait for fencing. A resource with requires=fencing or unfencing waits for all fence actions, even if it
/// never ran on those nodes, because it may share storage with them. With requires=quorum, waits_for() decides.
void Waiting::wait_for_fences() {
  Ids fences, careful;
  for (const ActionId id : steps_.fences)
    if (id != no_entry) fences.push_back(id);
  if (fences.empty()) return;
  for (const InstanceIndex i : steps_.paths.indexes()) {
    const Path& path = steps_.paths[i];
    const ActionId comes = path.start != no_entry ? path.start : path.migrate_to;
    const ActionId start = comes != no_entry ? comes : path.promote;  // A lost node may have a promoted instance.
    const auto& makes = d_.facts.instances[i].makes;
    const bool is_remote = makes && d_.facts.nodes[*makes].kind == NodeKind::remote;
    const Requires needed = d_.facts.resources[d_.facts.instances[i].resource].options.requires_;
    if (start == no_entry || needed == Requires::nothing || (is_remote && path.start == no_entry)) continue;
    // A remote connection can be taken over before its old host is fenced, because it holds no data.
    if (needed >= Requires::fencing && !is_remote) {
      careful.push_back(start);
      continue;
    }
    for (const ActionId fence : fences)
      if (waits_for(i, NodeIndex(steps_.actions[fence].node))) steps_.wait(fence, start);
  }
  all_wait(fences, careful);
}

/// Orders the actions within a clone, bundle or group: demotes before stops, and stops before starts and promotions.
/// This keeps a clone within clone-max and promoted-max at all times.
void Waiting::hand_over() {
  for (const Resource& resource : d_.facts.resources) {
    if (resource.kind != ResourceKind::primitive || resource.instances.count < 2) continue;
    Ids demotes, promotes, stops, starts;
    const bool careful = resource.options.requires_ >= Requires::fencing;
    for (const InstanceIndex i : resource.instances) {
      const Path& path = steps_.paths[i];
      demotes.insert(demotes.end(), path.demotes.begin(), path.demotes.end());
      for (const ActionId stop : path.stops)
        if (careful || !is_fence(stop)) stops.push_back(stop);
      if (path.promote != no_entry) promotes.push_back(path.promote);
      if (path.start != no_entry) starts.push_back(path.start);
    }
    all_wait(demotes, stops);
    all_wait(demotes, promotes);
    all_wait(stops, promotes);
    all_wait(stops, starts);
    // If instances share a node, all of them start before any is promoted there.
    for (const ActionId start : starts)
      for (const ActionId promote : promotes)
        if (steps_.actions[start].node == steps_.actions[promote].node) steps_.wait(start, promote);
  }
  // In a bundle, a promotion waits until the departing replicas have stopped, including their containers.
  for (const Resource& bundle : d_.facts.resources) {
    if (bundle.kind != ResourceKind::bundle) continue;
    Ids stops, promotes;
    for (const ResourceIndex part : bundle.children)
      for (const InstanceIndex i : d_.facts.resources[part].instances) {
        const Path& path = steps_.paths[i];
        if (d_.facts.resources[part].part != Part::address)
          stops.insert(stops.end(), path.stops.begin(), path.stops.end());
        // With stop notifications, the promote itself waits for the stops. Otherwise its pre-notifications wait too.
        const Gates& gates = steps_.gates[part];
        const bool is_told = gates[static_cast<std::size_t>(ToldStep::stop)].opens != no_entry;
        const ActionId announced = is_told ? no_entry : gates[static_cast<std::size_t>(ToldStep::promote)].opens;
        if (path.promote != no_entry) promotes.push_back(announced == no_entry ? path.promote : announced);
      }
    all_wait(stops, promotes);
  }
  // Within one instance of a group, all demotes precede all stops, all stops precede all starts, and all starts precede
  // all promotions. A member stops only after the earlier members have been probed.
  for (const Resource& group : d_.facts.resources) {
    if (group.kind != ResourceKind::group) continue;
    for (std::uint32_t k = 0; k < std::min(group.copies.max, most_instances); ++k) {
      Ids demotes, stops, starts, promotes, probes;
      for (const ResourceIndex member : group.children) {
        const auto& instances = d_.facts.resources[member].instances;
        if (k >= instances.count) continue;
        const Path& path = steps_.paths[instances[k]];
        all_wait(probes, path.stops);
        probes.insert(probes.end(), path.probes.begin(), path.probes.end());
        demotes.insert(demotes.end(), path.demotes.begin(), path.demotes.end());
        for (const ActionId stop : path.stops)
          if (!is_fence(stop)) stops.push_back(stop);
        if (path.start != no_entry) starts.push_back(path.start);
        if (path.promote != no_entry) promotes.push_back(path.promote);
      }
      all_wait(demotes, stops);
      all_wait(stops, starts, Strength::rule);
      all_wait(starts, promotes, Strength::rule);
    }
  }
}

/// Makes the instances of a clone with ordered=true start one after another, and stop in reverse order.
void Waiting::go_one_by_one() {
  for (const ResourceIndex r : d_.facts.resources.indexes()) {
    const Resource& clone = d_.facts.resources[r];
    if (clone.kind != ResourceKind::clone || !clone.copies.ordered) continue;
    std::map<std::uint32_t, std::pair<Ids, Ids>> copies;  // The starts and the stops, by instance number.
    Ids probes;                                           // All active instances must be known before one stops.
    for (const ResourceIndex primitive : primitives_of(d_.facts, r))
      for (const InstanceIndex i : d_.facts.resources[primitive].instances) {
        const Path& path = steps_.paths[i];
        auto& [starts, stops] = copies[d_.facts.instances[i].copy];
        if (path.start != no_entry) starts.push_back(path.start);
        stops.insert(stops.end(), path.stops.begin(), path.stops.end());
        // A probe that waits for unfencing is skipped, because no instance is expected to run on that node.
        for (const ActionId probe : path.probes)
          if (steps_.unfences[NodeIndex(steps_.actions[probe].node)] == no_entry) probes.push_back(probe);
      }
    Ids started, stopped;
    for (const auto& [copy, steps] : copies) {
      all_wait(started, steps.first, Strength::wish);
      all_wait(steps.second, stopped, Strength::wish);
      all_wait(probes, steps.second, Strength::wish);
      started = steps.first;
      if (!steps.second.empty()) stopped = steps.second;
    }
  }
}

/// In a sequential set with kind=Serialize, each member waits for the nearest earlier member that has something to do.
void Waiting::serialize() {
  for (const Order& order : d_.facts.orders)
    for (const OrderSet& set : order.sets) {
      if (order.kind != OrderKind::serialize || !set.sequential) continue;
      Ids previous;
      for (const ResourceIndex member : set.members) {
        Ids first, last;  // These differ for a live migration, which has two actions.
        for (const ResourceIndex primitive : primitives_of(d_.facts, member))
          for (const InstanceIndex i : d_.facts.resources[primitive].instances) {
            const Path& path = steps_.paths[i];
            if (set.task == AgentTask::start) {
              first.insert(first.end(),
                           {path.start, path.migrate_to != no_entry ? path.migrate_to : path.migrate_from});
              last.insert(last.end(), {path.start, path.migrate_from});
            } else {
              const Ids own = set.task == AgentTask::promote  ? Ids{path.promote}
                              : set.task == AgentTask::demote ? path.demotes
                                                              : path.stops;
              first.insert(first.end(), own.begin(), own.end());
              last = first;
            }
          }
        std::erase(first, no_entry);
        std::erase(last, no_entry);
        all_wait(previous, first, Strength::wish);
        if (!last.empty()) previous = std::move(last);
      }
    }
}

/// With a placement-strategy, makes resources that use capacity leave a node before others arrive there.
void Waiting::make_room() {
  if (d_.facts.options.strategy == Strategy::plain) return;
  // Live migrations can wait for each other in a cycle. They get a separate milestone, so that breaking the cycle does
  // not drop the dependencies on ordinary stops.
  Table<NodeIndex, Ids> stop_on(d_.facts.nodes.size()), migrate_off(d_.facts.nodes.size()),
      arrive(d_.facts.nodes.size());
  for (const InstanceIndex i : steps_.paths.indexes()) {
    if (d_.facts.resources[d_.facts.instances[i].resource].utilization.empty()) continue;
    const Path& path = steps_.paths[i];
    auto& leave = path.migrate_to != no_entry ? migrate_off : stop_on;
    for (const ActionId stop : path.stops) leave[NodeIndex(steps_.actions[stop].node)].push_back(stop);
    const NodeIndex to = d_.places.places[i].wanted.value_or(NodeIndex(0));
    if (path.start != no_entry) arrive[to].push_back(path.start);
    if (path.migrate_to != no_entry) arrive[to].push_back(path.migrate_to);
  }
  for (const NodeIndex n : arrive.indexes())
    for (const Ids* leave : {&stop_on[n], &migrate_off[n]})
      if (!leave->empty() && !arrive[n].empty()) all_wait({after_all(*leave)}, arrive[n], Strength::soft);
}

/// Appends the actions by which an instance enters (`arrives`) or leaves a role. The result can contain `no_entry`.
void Waiting::collect_role(InstanceIndex i, Role role, bool arrives, Ids& to) const {
  const Path& path = steps_.paths[i];
  const auto add = [&](const Ids& ids) { to.insert(to.end(), ids.begin(), ids.end()); };
  const Ids start{path.start}, promote{path.promote};
  if (role == Role::promoted) return add(arrives ? promote : ends_of_promotion(i));
  add(arrives ? start : path.stops);
  if (arrives) add({path.migrate_to});
  if (role == Role::unpromoted) add(arrives ? path.demotes : promote);
}

/// For each mandatory anti-colocation, makes one resource leave a node before the other arrives there.
void Waiting::keep_apart() {
  // migrate_to runs on the source, but the resource arrives on the target.
  const auto site_of = [&](ActionId id, std::string_view attribute) {
    const Action& step = steps_.actions[id];
    const Node& node = d_.facts.nodes[NodeIndex(step.task == Task::migrate_to ? step.peer : step.node)];
    return attribute.empty() ? node.name : value_of(node.attributes, attribute).value_or("");
  };
  const auto part = [&](ResourceIndex a, Role role_a, ResourceIndex b, Role role_b, std::string_view attribute) {
    Ids leaves, comes;
    for (const ResourceIndex from : primitives_of(d_.facts, a))
      for (const InstanceIndex i : d_.facts.resources[from].instances) collect_role(i, role_a, false, leaves);
    for (const ResourceIndex to : primitives_of(d_.facts, b))
      for (const InstanceIndex j : d_.facts.resources[to].instances) collect_role(j, role_b, true, comes);
    for (const ActionId x : leaves)
      for (const ActionId y : comes)
        if (x != no_entry && y != no_entry && !is_fence(y) && site_of(x, attribute) == site_of(y, attribute))
          steps_.wait(x, y, Strength::wish);
  };
  for (const Colocation& c : d_.facts.colocations) {
    if (!c.score.is_minus_infinity()) continue;
    part(c.leader, c.leader_role, c.follower, c.follower_role, c.node_attribute);
    part(c.follower, c.follower_role, c.leader, c.leader_role, c.node_attribute);
  }
}

/// Orders actions on remote, guest and bundle nodes relative to the actions of their connections.
void Waiting::wait_for_connections() {
  // A resource that moves to such a node stops on its old node only after the connection is up.
  for (const InstanceIndex i : steps_.paths.indexes()) {
    const auto& wanted = d_.places.places[i].wanted;
    if (steps_.paths[i].stops.empty() || !wanted || !d_.facts.nodes[*wanted].connection) continue;
    const InstanceIndex connection = *d_.facts.nodes[*wanted].connection;
    const Path& link = steps_.paths[connection];
    const Ids connected = moves(running_state(connection)) ? link.stops : Ids{link.start};
    for (const ActionId stop : steps_.paths[i].stops)
      if (!is_fence(stop) && steps_.actions[stop].node != wanted->value)
        for (const ActionId first : connected) steps_.wait(first, stop, Strength::wish);
  }
  // A stop on such a node waits until a lost connection is back, or until a remote connection has migrated.
  for (const Path& path : steps_.paths)
    for (const ActionId stop : path.stops) {
      const auto& connection = d_.facts.nodes[NodeIndex(steps_.actions[stop].node)].connection;
      if (!connection || is_fence(stop)) continue;
      const Path& link = steps_.paths[*connection];
      if (link.stops.empty()) steps_.wait(link.start, stop);
      const bool is_remote = d_.facts.nodes[NodeIndex(steps_.actions[stop].node)].kind == NodeKind::remote;
      if (is_remote && moves(running_state(*connection)) && path.migrate_from == no_entry)
        for (const ActionId first : link.stops) steps_.wait(first, stop);
    }
  // A connection stops only after the probes on its node have completed. If it migrates, the probes wait for it
  // instead.
  for (const Path& path : steps_.paths)
    for (const ActionId probe : path.probes) {
      const auto& connection = d_.facts.nodes[NodeIndex(steps_.actions[probe].node)].connection;
      if (!connection || steps_.paths[*connection].start != no_entry) continue;
      const bool has_moved = moves(running_state(*connection));
      for (const ActionId stop : steps_.paths[*connection].stops)
        if (!is_fence(stop)) has_moved ? steps_.wait(stop, probe) : steps_.wait(probe, stop);
    }
}

/// Makes the shutdown of a node wait for the actions on it, except monitors, probes, cancels and fail count cleanups.
void Waiting::leave_nodes() {
  if (std::all_of(steps_.shutdowns.begin(), steps_.shutdowns.end(), [](ActionId id) { return id == no_entry; })) return;
  const std::size_t count = steps_.actions.size();
  for (ActionId id = 0; id < count; ++id) {
    const Action& action = steps_.actions[id];
    if (action.node == no_entry || action.task == Task::shutdown || action.task == Task::fence) continue;
    if (action.task == Task::clear_failures || action.task == Task::monitor || action.task == Task::probe ||
        action.task == Task::cancel)
      continue;
    steps_.wait(id, steps_.shutdowns[NodeIndex(action.node)]);
  }
}

void Waiting::run() {
  follow_rules();
  wait_for_probes();
  wait_for_fences();
  hand_over();
  go_one_by_one();
  serialize();
  make_room();
  keep_apart();
  wait_for_connections();
  leave_nodes();
}

}  // namespace

void add_waits(const Decided& d, Steps& steps) { Waiting(d, steps).run(); }

}  // namespace relevo::scheduler

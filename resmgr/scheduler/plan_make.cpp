// Builds the final Plan: sorts the actions topologically, breaks dependency cycles, looks up parameters and timeouts,
// and creates the summary entry of each instance.
#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "resmgr/scheduler/attribute_sets.hpp"
#include "resmgr/scheduler/plan_make.hpp"
#include "resmgr/scheduler/steps_past.hpp"

namespace relevo::scheduler {
namespace {

// ---- sorting

/// Sorts the actions so that each follows those that it waits for (Kahn's algorithm).
/// If no action is ready, there is a cycle, and its weakest dependency is dropped.
class Sorting {
 public:
  Sorting(const Steps& steps, const Plan& plan, std::vector<std::string>& warnings)
      : steps_(steps), plan_(plan), warnings_(warnings) {}
  /// Returns the action IDs in sorted order.
  std::vector<ActionId> run();
  std::vector<Wait> waits;  ///< After run(): the dependencies that were not dropped.

 private:
  void take(ActionId id);
  void open_loops();
  void drop(std::uint32_t weakest);
  [[nodiscard]] std::vector<std::uint32_t> components() const;
  [[nodiscard]] std::string name_of(ActionId id) const;

  const Steps& steps_;
  const Plan& plan_;
  std::vector<std::string>& warnings_;
  /// By action: the index of its first outgoing dependency in `waits`, and the number of its unsorted prerequisites.
  std::vector<std::uint32_t> starts_, open_;
  std::vector<bool> dropped_, taken_;  ///< By dependency, and by action.
  std::vector<ActionId> sorted_;       ///< The result, which also serves as the queue of ready actions.
  int rounds_ = 0;                     ///< The number of calls of open_loops().
};

/// Marks an action as sorted, and queues the actions that were waiting only for it.
void Sorting::take(ActionId id) {
  taken_[id] = true;
  for (std::uint32_t w = starts_[id]; w < starts_[id + 1]; ++w)
    if (!dropped_[w] && --open_[waits[w].then] == 0) sorted_.push_back(waits[w].then);
}

/// Numbers the strongly connected components of the actions that are not sorted yet (Kosaraju's algorithm, without
/// recursion). A wait is part of a loop exactly if both of its actions have the same number.
std::vector<std::uint32_t> Sorting::components() const {
  const std::size_t count = taken_.size();
  std::vector<ActionId> finished, stack;
  std::vector<std::uint32_t> next_wait(starts_.begin(), starts_.end() - 1);
  std::vector<bool> seen = taken_;
  for (ActionId root = 0; root < count; ++root) {
    if (seen[root]) continue;
    seen[root] = true;
    stack.push_back(root);
    while (!stack.empty()) {
      const ActionId at = stack.back();
      if (next_wait[at] == starts_[at + 1]) {
        finished.push_back(at);
        stack.pop_back();
      } else if (const std::uint32_t w = next_wait[at]++; !dropped_[w] && !seen[waits[w].then]) {
        seen[waits[w].then] = true;
        stack.push_back(waits[w].then);
      }
    }
  }
  std::vector<std::vector<ActionId>> prerequisites(count);
  for (std::size_t w = 0; w < waits.size(); ++w)
    if (!dropped_[w] && !taken_[waits[w].first]) prerequisites[waits[w].then].push_back(waits[w].first);
  std::vector<std::uint32_t> component(count, no_entry);
  for (auto root = finished.rbegin(); root != finished.rend(); ++root)
    for (stack.push_back(*root); !stack.empty();) {
      const ActionId at = stack.back();
      stack.pop_back();
      if (component[at] != no_entry) continue;
      component[at] = *root;
      stack.insert(stack.end(), prerequisites[at].begin(), prerequisites[at].end());
    }
  return component;
}

/// Drops the weakest dependency in each strongly connected component.
void Sorting::open_loops() {
  const std::vector<std::uint32_t> component = components();
  // Among equally weak dependencies, that of the action with the highest ID is dropped. IDs follow the configuration
  // order.
  const auto is_weaker = [&](std::uint32_t a, std::uint32_t b) {
    return std::tuple(waits[a].strength, waits[b].then, a) < std::tuple(waits[b].strength, waits[a].then, b);
  };
  std::map<std::uint32_t, std::uint32_t> weakest;  // By component.
  for (std::uint32_t w = 0; w < waits.size(); ++w) {
    if (dropped_[w] || taken_[waits[w].first] || component[waits[w].first] != component[waits[w].then]) continue;
    std::uint32_t& known = weakest.try_emplace(component[waits[w].first], w).first->second;
    if (is_weaker(w, known)) known = w;
  }
  for (const auto& [loop, wait] : weakest) drop(wait);
  constexpr int careful_rounds = 50;
  if (++rounds_ <= careful_rounds) return;
  // Resource sets that contradict each other form thousands of loops, and one round for each would take minutes. All
  // equally weak waits in the same direction are dropped at once. The earlier rounds have warned about them.
  for (std::uint32_t w = 0; w < waits.size(); ++w) {
    const Wait& wait = waits[w];
    if (dropped_[w] || taken_[wait.first] || component[wait.first] != component[wait.then]) continue;
    const Wait& model = waits[weakest.at(component[wait.first])];
    if (wait.strength != model.strength || (wait.first < wait.then) != (model.first < model.then)) continue;
    dropped_[w] = true;
    if (--open_[wait.then] == 0) sorted_.push_back(wait.then);
  }
}

/// Drops one dependency, and warns if it probably comes from an order constraint.
void Sorting::drop(std::uint32_t weakest) {
  dropped_[weakest] = true;
  if (--open_[waits[weakest].then] == 0) sorted_.push_back(waits[weakest].then);
  // No warning is given for a dependency on a fence action. Such a cycle comes from a guest that stops with its
  // container, not from a constraint.
  if (waits[weakest].strength == Strength::soft || steps_.actions[waits[weakest].first].task == Task::fence) return;
  const std::string first = name_of(waits[weakest].first), then = name_of(waits[weakest].then);
  std::string text = first.empty() || then.empty() || first == then
                         ? "orders contradict each other, one is left out: see the order constraints"
                         : fmt::format(
                               "orders contradict each other, '{}' does not wait for '{}': remove one of the order "
                               "constraints between them",
                               then, first);
  if (std::find(warnings_.begin(), warnings_.end(), text) == warnings_.end()) warnings_.push_back(std::move(text));
}

std::string Sorting::name_of(ActionId id) const {
  const std::uint32_t resource = steps_.actions[id].resource;
  return resource < plan_.resources.size() ? plan_.resources[resource].instance : std::string();
}

std::vector<ActionId> Sorting::run() {
  const std::size_t count = steps_.actions.size();
  waits = steps_.waits;
  // Of duplicate dependencies, keep the strongest.
  std::sort(waits.begin(), waits.end(), [](const Wait& a, const Wait& b) {
    return std::tuple(a.first, a.then, b.strength) < std::tuple(b.first, b.then, a.strength);
  });
  waits.erase(std::unique(waits.begin(), waits.end(),
                          [](const Wait& a, const Wait& b) { return a.first == b.first && a.then == b.then; }),
              waits.end());
  starts_.assign(count + 1, 0);
  open_.assign(count, 0);
  taken_.assign(count, false);
  dropped_.assign(waits.size(), false);
  for (const Wait& wait : waits) ++starts_[wait.first + 1], ++open_[wait.then];
  for (std::size_t i = 1; i <= count; ++i) starts_[i] += starts_[i - 1];
  for (ActionId id = 0; id < count; ++id)
    if (open_[id] == 0) sorted_.push_back(id);
  for (std::size_t next = 0; next < count; ++next) {
    while (next == sorted_.size()) open_loops();
    take(sorted_[next]);
  }
  std::size_t kept = 0;
  for (std::size_t w = 0; w < waits.size(); ++w)
    if (!dropped_[w]) waits[kept++] = waits[w];
  waits.resize(kept);
  return sorted_;
}

// ---- agent parameters

/// Fills in the parameters, timeouts and routing of actions. Actions with the same parameters share one attribute set.
class Parameters {
 public:
  Parameters(const Facts& facts, Plan& plan) : facts_(facts), plan_(plan) {}
  /// Sets the parameters, the operation's meta attributes, the timeout and the start delay.
  void fill(Action& action);
  /// For an action on a remote, guest or bundle node, sets the hosts of the connection and the container.
  void route(Action& action, const Places& places) const;

 private:
  struct Known {
    std::uint32_t parameters = no_entry, meta = no_entry;
    Milliseconds timeout = usual_timeout, start_delay{0};
  };
  [[nodiscard]] bool varies(ResourceIndex resource);
  [[nodiscard]] Milliseconds timeout_of(ResourceIndex resource, Task task);
  [[nodiscard]] Milliseconds delay_of(const Operation& operation) const;
  Known look_up(const Action& action, std::optional<OperationIndex> operation);

  const Facts& facts_;
  Plan& plan_;
  /// The cache, by instance, node and operation. The node is `no_entry` if the parameters do not depend on it.
  std::map<std::tuple<std::uint32_t, std::uint32_t, std::uint32_t>, Known> known_;
  std::map<std::uint32_t, bool> varies_;
  std::optional<std::pair<Action, Known>> last_;  ///< The last lookup. A resource's probes are consecutive.
};

/// Returns true if the element contains a rule, or has or contains an `id-ref`, which can refer to a rule.
bool may_have_rules(const pugi::xml_node& element) {
  const auto is_candidate = [](const pugi::xml_node& e) {
    return std::string_view(e.name()) == "rule" || !e.attribute("id-ref").empty();
  };
  return is_candidate(element) || !element.find_node(is_candidate).empty();
}

/// Returns true if the parameters are looked up per node. That is the case for a part of a bundle or guest node, and if
/// the primitive, its template or the instance attributes of a parent may have a rule.
bool Parameters::varies(ResourceIndex resource) {
  const auto [it, is_new] = varies_.try_emplace(resource.value, false);
  if (is_new) {
    const Resource& row = facts_.resources[resource];
    it->second = row.part != Part::none || may_have_rules(row.element) || may_have_rules(row.template_element);
    for (auto parent = row.parent; parent; parent = facts_.resources[*parent].parent)
      for (const pugi::xml_node& set : facts_.resources[*parent].element.children("instance_attributes"))
        it->second = it->second || may_have_rules(set);
  }
  return it->second;
}

/// Returns the timeout of an operation that is not configured. A probe uses the timeout of the monitor with the
/// shortest interval, if that monitor sets one.
Milliseconds Parameters::timeout_of(ResourceIndex resource, Task task) {
  const Operation* often = nullptr;
  for (const OperationIndex o : facts_.resources[resource].operations) {
    const Operation& each = facts_.operations[o];
    if (task != Task::probe || each.task != AgentTask::monitor || !each.enabled) continue;
    if (often == nullptr || each.interval < often->interval) often = &each;
  }
  if (often != nullptr && often->element.attribute("timeout")) return often->timeout;
  return default_operation(facts_, resource, operation_name(task)).timeout;
}

/// Returns the start delay. With `interval-origin`, it is the time until the next multiple of the interval after the
/// origin.
Milliseconds Parameters::delay_of(const Operation& operation) const {
  if (!operation.interval_origin || operation.interval.count() == 0) return operation.start_delay;
  const std::int64_t interval = operation.interval.count();
  const std::int64_t since = (facts_.now.seconds - operation.interval_origin->seconds) * 1000;
  return Milliseconds{((-since % interval) + interval) % interval};
}

Parameters::Known Parameters::look_up(const Action& action, std::optional<OperationIndex> operation) {
  const InstanceIndex i(action.resource);
  const NodeIndex n(action.node);
  Known known;
  Attributes set;
  for (const Attribute& each : operation ? parameters(facts_, i, n, *operation) : parameters(facts_, i, n))
    set.emplace_back(each.name, each.value);
  if (!set.empty()) {
    known.parameters = static_cast<std::uint32_t>(plan_.attributes.size());
    plan_.attributes.push_back(std::move(set));
  }
  if (operation) {
    Attributes meta;
    for (const auto& [name, attribute] :
         {std::pair("name", "name"), std::pair("on_fail", "on-fail"), std::pair("role", "role")})
      if (const pugi::xml_attribute value = facts_.operations[*operation].element.attribute(attribute))
        meta.emplace_back(name, value.value());
    known.meta = static_cast<std::uint32_t>(plan_.attributes.size());
    plan_.attributes.push_back(std::move(meta));
    known.timeout = facts_.operations[*operation].timeout;
    known.start_delay = delay_of(facts_.operations[*operation]);
  } else {
    known.timeout = timeout_of(facts_.instances[i].resource, action.task);
  }
  return known;
}

void Parameters::fill(Action& action) {
  if (action.resource == no_entry || action.node == no_entry || action.task == Task::milestone) return;
  const auto take = [&action](const Known& known) {
    action.parameters = known.parameters;
    if (action.meta == no_entry) action.meta = known.meta;
    action.timeout = known.timeout;
    action.start_delay = known.start_delay;
  };
  if (last_ && last_->first.resource == action.resource && last_->first.task == action.task &&
      last_->first.interval == action.interval)
    return take(last_->second);
  const ResourceIndex resource = facts_.instances[InstanceIndex(action.resource)].resource;
  const auto name = action.task == Task::reload ? "reload-agent" : operation_name(action.task);
  const auto operation = find_operation(facts_, resource, name, action.interval);
  const std::uint32_t node = varies(resource) ? action.node : no_entry;
  // An operation that is not configured has no index. Its key counts down from `no_entry`, so it matches no real one.
  const std::uint32_t unwritten = no_entry - static_cast<std::uint32_t>(action.task);
  const auto [it, is_new] = known_.try_emplace({action.resource, node, operation ? operation->value : unwritten});
  if (is_new) it->second = look_up(action, operation);
  take(it->second);
  last_.reset();
  if (node == no_entry) last_.emplace(action, it->second);
}

void Parameters::route(Action& action, const Places& places) const {
  if (action.node == no_entry || action.resource == no_entry || action.task == Task::milestone) return;
  const Node& node = facts_.nodes[NodeIndex(action.node)];
  if (!node.connection) return;
  // An action that vacates the node uses the current host. Any other action uses the assigned host.
  const bool leaves = action.task == Task::stop || action.task == Task::demote || action.task == Task::migrate_to;
  const auto host_of = [&](InstanceIndex i) {
    const Place& place = places.places[i];
    const auto host = leaves && place.now ? place.now : place.wanted ? place.wanted : place.now;
    return host ? host->value : no_entry;
  };
  action.via = host_of(*node.connection);
  if (node.container) action.host = host_of(*node.container);
}

// ---- names and summary

/// Fills Plan::nodes and Plan::resources. The latter lists all instances in the order of InstanceIndex, followed by all
/// resources in the order of ResourceIndex.
void add_names(const Facts& facts, Plan& plan) {
  for (const Node& node : facts.nodes) plan.nodes.push_back({std::string(node.name), std::string(node.id)});
  const auto around = [&](std::optional<ResourceIndex> parent) {
    std::vector<std::string> inside;
    for (; parent; parent = facts.resources[*parent].parent) inside.emplace_back(facts.resources[*parent].id);
    return inside;
  };
  // If several instances of an anonymous clone are active on one node, each keeps the name of its own history.
  std::map<std::pair<ResourceIndex, NodeIndex>, int> together;
  for (const Instance& instance : facts.instances)
    for (const RecordIndex r : instance.active) ++together[{instance.resource, facts.records[r].node}];
  const auto name_of = [&](const Instance& instance) {
    if (instance.active.empty()) return instance.history_name;
    const Record& record = facts.records[instance.active.front()];
    return together[{instance.resource, record.node}] > 1 ? record.name : instance.history_name;
  };
  std::optional<std::pair<ResourceIndex, bool>> told;  // Caches notices_for() across consecutive instances.
  plan.resources.reserve(facts.instances.size() + facts.resources.size());
  for (const Instance& instance : facts.instances) {
    const Resource& resource = facts.resources[instance.resource];
    PlannedResource planned{
        std::string(name_of(instance)), std::string(instance.name), std::string(resource.agent_class),
        std::string(resource.provider), std::string(resource.type), {},
        around(resource.parent)};
    const auto put = [&](const char* name, const auto& value) {
      planned.meta.emplace_back(name, fmt::format("{}", value));
    };
    if (!resource.options.remote_node.empty()) put("remote_node", resource.options.remote_node);
    if (instance.makes && facts.nodes[*instance.makes].container)
      put("container", facts.instances[*facts.nodes[*instance.makes].container].name);
    else if (!resource.options.container.empty())
      put("container", resource.options.container);
    if (resource.part == Part::content)
      for (const Attribute& each : meta_attributes(facts, instance.resource))
        if (each.name == "container-attribute-target") put("container_attribute_target", each.value);
    if (copied_by(facts, instance.resource) && (resource.part == Part::none || resource.part == Part::content)) {
      const CopyOptions& copies = resource.copies;
      put("clone", instance.copy);
      put("clone_max", copies.max);
      put("clone_node_max", copies.node_max);
      put("globally_unique", copies.unique);
      if (!told || told->first != instance.resource)
        told = std::pair(instance.resource, notices_for(facts, instance.resource) == Notices::all);
      put("notify", told->second);
      if (copies.promotable) {
        put("promoted_max", copies.promoted_max);
        put("promoted_node_max", copies.promoted_node_max);
        put("master_max", copies.promoted_max);
        put("master_node_max", copies.promoted_node_max);
      }
    }
    std::sort(planned.meta.begin(), planned.meta.end());
    plan.resources.push_back(std::move(planned));
  }
  for (const Resource& resource : facts.resources)
    plan.resources.push_back(
        {std::string(resource.id), std::string(resource.id), "", "", "", {}, around(resource.parent)});
}

/// Returns the word for the instance in the transition summary. A blocked action is reported as if it were executed,
/// and add_placements() marks it as blocked.
Verdict verdict_of(const Decided& d, InstanceIndex i) {
  const Course &run = d.courses[running_state(i)], &lead = d.courses[promoted_state(i)];
  const Instance& instance = d.facts.instances[i];
  const Need& need = d.needs[i];
  if (run.moves) return Verdict::migrate;
  if (run.begins && !instance.active.empty() && (run.ends || need.again)) {
    // Repeating a pending start is not reported.
    if (!run.ends) return Verdict::leave;
    if (need.failed) return Verdict::recover;
    const bool same = std::any_of(instance.active.begin(), instance.active.end(),
                                  [&](RecordIndex r) { return d.facts.records[r].node == d.places.places[i].wanted; });
    return same ? Verdict::restart : Verdict::move;
  }
  if (run.begins || (run.lacking && instance.active.empty())) return Verdict::start;
  if (run.ends || run.stuck || need.extra)
    return run.stuck && d.rules.states[running_state(i)].later ? Verdict::restart : Verdict::stop;
  if (lead.begins) return lead.ends ? Verdict::repromote : Verdict::promote;
  if (lead.ends) return Verdict::demote;
  // An action that a limit has blocked is reported with its reason.
  if (lead.lacking && lead.because.why == Why::cannot_stop) return Verdict::promote;
  return need.reload && run.holds ? Verdict::reload : Verdict::leave;
}

/// Adds the summary entry of each instance.
void add_placements(const Decided& d, Plan& plan) {
  // The guard time blocks actions after the rules are settled, so its effect is visible only in the actions.
  std::vector<Because> held_back(d.facts.instances.size());
  for (const Action& action : plan.actions)
    if (!action.runnable && action.because.why == Why::guarded && action.resource < held_back.size())
      held_back[action.resource] = action.because;
  for (const InstanceIndex i : d.facts.instances.indexes()) {
    const Course &run = d.courses[running_state(i)], &lead = d.courses[promoted_state(i)];
    const Place& place = d.places.places[i];
    Placement placement{.resource = i.value, .decided_by = place.decided_by};
    if (place.now) placement.from = place.now->value;
    if (place.wanted) placement.to = place.wanted->value;
    placement.promotable = d.facts.resources[d.facts.instances[i].resource].copies.promotable;
    placement.was_promoted = place.role_now == Role::promoted;
    placement.promoted = place.role_wanted == Role::promoted;
    placement.verdict = verdict_of(d, i);
    // Of a resource that is active on several nodes and keeps running on one, the stop concerns another node.
    if (placement.verdict == Verdict::stop && d.needs[i].extra && !run.ends)
      for (const RecordIndex r : d.facts.instances[i].active)
        if (d.facts.records[r].node != place.wanted) placement.from = d.facts.records[r].node.value;
    const Because& held = held_back[i.value];
    // An instance that only stops is not reported as blocked, even if it should also start and cannot.
    const bool only_stops = placement.verdict == Verdict::stop && run.ends;
    placement.blocked =
        held.why != Why::none || (!only_stops && (run.stuck || run.lacking || lead.stuck || lead.lacking));
    // If the instance starts normally but cannot be promoted, the reason is that of the promotion.
    const bool only_starts = run.begins && run.because.why == Why::wanted && lead.lacking;
    const bool runs_on = !run.ends && !run.begins && !run.stuck && !run.lacking;
    if (placement.verdict != Verdict::leave)
      placement.because = held.why != Why::none ? held : only_starts || runs_on ? lead.because : run.because;
    plan.placements.push_back(placement);
  }
}

/// Adds warnings about conditions that need an administrator.
void warn(const Decided& d, Plan& plan) {
  const auto say = [&plan](std::string text) { plan.warnings.push_back(std::move(text)); };
  if (d.facts.options.fencing && !d.facts.can_fence)
    say("no resource starts: fencing is enabled and there is no fence device. Create one, or set "
        "stonith-enabled=false");
  if (!d.facts.quorum && d.facts.options.no_quorum != QuorumPolicy::ignore)
    say("no resource starts: this part of the cluster has no quorum. Start the missing nodes");
  for (const InstanceIndex i : d.facts.instances.indexes()) {
    const Instance& instance = d.facts.instances[i];
    if (d.needs[i].because.why != Why::active_twice && !(instance.active.size() > 1 && d.places.places[i].is_held()))
      continue;
    std::string nodes;
    for (const RecordIndex r : instance.active)
      nodes.append(nodes.empty() ? "" : ", ").append(d.facts.nodes[d.facts.records[r].node].name);
    say(fmt::format("{} might be active on {} nodes: {}", instance.name, instance.active.size(), nodes));
  }
}

}  // namespace

Plan make_plan(const Decided& d, Steps steps) {
  Plan plan;
  add_names(d.facts, plan);
  plan.attributes = std::move(steps.attributes);
  Sorting sorting(steps, plan, plan.warnings);
  const std::vector<ActionId> order = sorting.run();
  std::vector<ActionId> place(order.size());
  for (ActionId at = 0; at < order.size(); ++at) place[order[at]] = at;
  plan.actions.reserve(order.size());
  Parameters parameters(d.facts, plan);
  for (const ActionId old : order) {
    plan.actions.push_back(std::move(steps.actions[old]));
    parameters.fill(plan.actions.back());
    parameters.route(plan.actions.back(), d.places);
  }
  for (const Wait& wait : sorting.waits) {
    Action& then = plan.actions[place[wait.then]];
    then.after.push_back(place[wait.first]);
  }
  // Prerequisites come first in the list, so one pass propagates "not runnable" to all dependent actions.
  for (Action& action : plan.actions) {
    std::sort(action.after.begin(), action.after.end());
    for (const ActionId first : action.after) action.runnable &= plan.actions[first].runnable;
  }
  add_placements(d, plan);
  warn(d, plan);
  for (const Notes* notes : {&d.facts.notes, &d.places.notes})
    for (const Note& note : *notes)
      if (note.level >= Level::warning) plan.warnings.push_back(note.text);
  const ClusterOptions& options = d.facts.options;
  plan.pace = {options.number("batch-limit"),          options.number("node-action-limit"),
               options.number("migration-limit"),      options.duration("cluster-delay"),
               options.duration("stonith-timeout"),    options.duration("cluster-recheck-interval"),
               options.is_on("start-failure-is-fatal")};
  plan.recheck_at = d.facts.changes_at;
  return plan;
}

}  // namespace relevo::scheduler

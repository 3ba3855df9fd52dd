// Builds the final Plan: sorts the actions topologically, breaks dependency cycles, looks up parameters and timeouts,
// and creates the summary entry of each instance.
#include <algorithm>
#include <array>
#include <map>

#include <fmt/format.h>

#include "common/base/text.hpp"
#include "common/message/codes/scheduler.hpp"
#include "resmgr/scheduler/input/attribute_sets.hpp"
#include "resmgr/scheduler/input/history_queries.hpp"
#include "resmgr/scheduler/input/unfencing.hpp"
#include "resmgr/scheduler/ordering/agent_meta.hpp"
#include "resmgr/scheduler/ordering/build_plan.hpp"

namespace relevo::scheduler {
namespace {

// ---- sorting

/// Sorts the actions so that each follows those that it waits for (Kahn's algorithm).
/// If no action is ready, there is a cycle, and its weakest dependency is dropped.
class TopologicalSort {
 public:
  TopologicalSort(const ActionGraph& graph, const Plan& plan, std::vector<UserMessage>& warnings)
      : graph_(graph), plan_(plan), warnings_(warnings) {}
  /// Returns the action IDs in sorted order.
  std::vector<ActionId> run();
  std::vector<Dependency> dependencies;  ///< After run(): the dependencies that were not dropped.

 private:
  void mark_sorted(ActionId id);
  void break_cycles();
  void drop(std::uint32_t weakest);
  [[nodiscard]] std::vector<std::uint32_t> components() const;
  [[nodiscard]] std::string name_of(ActionId id) const;

  const ActionGraph& graph_;
  const Plan& plan_;
  std::vector<UserMessage>& warnings_;
  /// By action: the index of its first outgoing dependency in `dependencies`, and the number of its unsorted
  /// prerequisites.
  std::vector<std::uint32_t> starts_, in_degree_;
  std::vector<bool> dropped_, done_;  ///< By dependency, and by action.
  std::vector<ActionId> sorted_;      ///< The result, which also serves as the queue of ready actions.
  int rounds_ = 0;                    ///< The number of calls of break_cycles().
};

/// Marks an action as sorted, and queues the actions that were waiting only for it.
void TopologicalSort::mark_sorted(ActionId id) {
  done_[id] = true;
  for (std::uint32_t w = starts_[id]; w < starts_[id + 1]; ++w)
    if (!dropped_[w] && --in_degree_[dependencies[w].then] == 0) sorted_.push_back(dependencies[w].then);
}

/// Numbers the strongly connected components of the actions that are not sorted yet (Kosaraju's algorithm, without
/// recursion). A wait is part of a loop exactly if both of its actions have the same number.
std::vector<std::uint32_t> TopologicalSort::components() const {
  const std::size_t count = done_.size();
  std::vector<ActionId> finished, stack;
  std::vector<std::uint32_t> next_dependency(starts_.begin(), starts_.end() - 1);
  std::vector<bool> seen = done_;
  for (ActionId root = 0; root < count; ++root) {
    if (seen[root]) continue;
    seen[root] = true;
    stack.push_back(root);
    while (!stack.empty()) {
      const ActionId at = stack.back();
      if (next_dependency[at] == starts_[at + 1]) {
        finished.push_back(at);
        stack.pop_back();
      } else if (const std::uint32_t w = next_dependency[at]++; !dropped_[w] && !seen[dependencies[w].then]) {
        seen[dependencies[w].then] = true;
        stack.push_back(dependencies[w].then);
      }
    }
  }
  std::vector<std::vector<ActionId>> prerequisites(count);
  for (std::size_t w = 0; w < dependencies.size(); ++w)
    if (!dropped_[w] && !done_[dependencies[w].first])
      prerequisites[dependencies[w].then].push_back(dependencies[w].first);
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
void TopologicalSort::break_cycles() {
  const std::vector<std::uint32_t> component = components();
  // Among equally weak dependencies, that of the action with the highest ID is dropped. IDs follow the configuration
  // order.
  const auto is_weaker = [&](std::uint32_t a, std::uint32_t b) {
    return std::tuple(dependencies[a].strength, dependencies[b].then, a) <
           std::tuple(dependencies[b].strength, dependencies[a].then, b);
  };
  std::map<std::uint32_t, std::uint32_t> weakest;  // By component.
  for (std::uint32_t w = 0; w < dependencies.size(); ++w) {
    if (dropped_[w] || done_[dependencies[w].first] ||
        component[dependencies[w].first] != component[dependencies[w].then])
      continue;
    std::uint32_t& known = weakest.try_emplace(component[dependencies[w].first], w).first->second;
    if (is_weaker(w, known)) known = w;
  }
  for (const auto& [loop, dependency] : weakest) drop(dependency);
  constexpr int max_single_rounds = 50;
  if (++rounds_ <= max_single_rounds) return;
  // Resource sets that contradict each other form thousands of loops, and one round for each would take minutes. All
  // equally weak waits in the same direction are dropped at once. The earlier rounds have warned about them.
  for (std::uint32_t w = 0; w < dependencies.size(); ++w) {
    const Dependency& dependency = dependencies[w];
    if (dropped_[w] || done_[dependency.first] || component[dependency.first] != component[dependency.then]) continue;
    const Dependency& reference = dependencies[weakest.at(component[dependency.first])];
    if (dependency.strength != reference.strength ||
        (dependency.first < dependency.then) != (reference.first < reference.then))
      continue;
    dropped_[w] = true;
    if (--in_degree_[dependency.then] == 0) sorted_.push_back(dependency.then);
  }
}

/// Drops one dependency, and warns if it probably comes from an order constraint.
void TopologicalSort::drop(std::uint32_t weakest) {
  dropped_[weakest] = true;
  if (--in_degree_[dependencies[weakest].then] == 0) sorted_.push_back(dependencies[weakest].then);
  // No warning is given for a dependency on a fence action. Such a cycle comes from a guest that stops with its
  // container, not from a constraint.
  if (dependencies[weakest].strength == Strength::soft ||
      graph_.actions[dependencies[weakest].first].task == Task::fence)
    return;
  const std::string first = name_of(dependencies[weakest].first), then = name_of(dependencies[weakest].then);
  auto warning = first.empty() || then.empty() || first == then ? msg::scheduler::order_conflict()
                                                                : msg::scheduler::order_conflict_between(then, first);
  if (std::find(warnings_.begin(), warnings_.end(), warning) == warnings_.end())
    warnings_.push_back(std::move(warning));
}

std::string TopologicalSort::name_of(ActionId id) const {
  const std::uint32_t resource = graph_.actions[id].resource;
  return resource < plan_.resources.size() ? plan_.resources[resource].instance : std::string();
}

std::vector<ActionId> TopologicalSort::run() {
  const std::size_t count = graph_.actions.size();
  dependencies = graph_.dependencies;
  // Of duplicate dependencies, keep the strongest.
  std::sort(dependencies.begin(), dependencies.end(), [](const Dependency& a, const Dependency& b) {
    return std::tuple(a.first, a.then, b.strength) < std::tuple(b.first, b.then, a.strength);
  });
  dependencies.erase(
      std::unique(dependencies.begin(), dependencies.end(),
                  [](const Dependency& a, const Dependency& b) { return a.first == b.first && a.then == b.then; }),
      dependencies.end());
  starts_.assign(count + 1, 0);
  in_degree_.assign(count, 0);
  done_.assign(count, false);
  dropped_.assign(dependencies.size(), false);
  for (const Dependency& dependency : dependencies) ++starts_[dependency.first + 1], ++in_degree_[dependency.then];
  for (std::size_t i = 1; i <= count; ++i) starts_[i] += starts_[i - 1];
  for (ActionId id = 0; id < count; ++id)
    if (in_degree_[id] == 0) sorted_.push_back(id);
  for (std::size_t next = 0; next < count; ++next) {
    while (next == sorted_.size()) break_cycles();
    mark_sorted(sorted_[next]);
  }
  std::size_t kept = 0;
  for (std::size_t w = 0; w < dependencies.size(); ++w)
    if (!dropped_[w]) dependencies[kept++] = dependencies[w];
  dependencies.resize(kept);
  return sorted_;
}

// ---- agent parameters

/// The stop timeout of an orphan was deleted with its definition. The default would kill many services during their
/// stop, and get the node fenced. This value covers the timeouts that `relevo service add` configures.
constexpr std::chrono::minutes orphan_stop_timeout{2};

/// Fills in the parameters, timeouts and routing of actions. Actions with the same parameters share one attribute set.
class Parameters {
 public:
  Parameters(const ClusterState& cluster, const PlanOptions& options, Plan& plan)
      : cluster_(cluster), reproduces_pacemaker_(!options.holds), plan_(plan) {}
  /// Sets the parameters, the operation's meta attributes, the timeout and the start delay.
  void fill(Action& action);
  /// For an action on a remote, guest or bundle node, sets the hosts of the connection and the container.
  void route(Action& action, const PlacementResult& placement) const;

 private:
  struct CacheEntry {
    std::uint32_t parameters = no_entry, meta = no_entry;
    Milliseconds timeout = default_timeout, start_delay{0};
  };
  [[nodiscard]] bool varies_by_node(ResourceIndex resource);
  [[nodiscard]] Milliseconds probe_timeout(ResourceIndex resource, const Operation& defaults);
  [[nodiscard]] Milliseconds delay_of(const Operation& operation) const;
  CacheEntry look_up(const Action& action, std::optional<OperationIndex> operation);

  const ClusterState& cluster_;
  bool reproduces_pacemaker_;
  Plan& plan_;
  /// The cache, by instance, node and operation. The node is `no_entry` if the parameters do not depend on it.
  std::map<std::tuple<std::uint32_t, std::uint32_t, std::uint32_t>, CacheEntry> cache_;
  std::map<std::uint32_t, bool> varies_;
  std::optional<std::pair<Action, CacheEntry>> last_;  ///< The last lookup. A resource's probes are consecutive.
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
bool Parameters::varies_by_node(ResourceIndex resource) {
  const auto [it, is_new] = varies_.try_emplace(resource.value, false);
  if (is_new) {
    const Resource& row = cluster_.resources[resource];
    it->second = row.part != BundlePart::none || may_have_rules(row.element) || may_have_rules(row.template_element);
    for (auto parent = row.parent; parent; parent = cluster_.resources[*parent].parent)
      for (const pugi::xml_node& set : cluster_.resources[*parent].element.children("instance_attributes"))
        it->second = it->second || may_have_rules(set);
  }
  return it->second;
}

/// Returns the timeout of a probe that is not configured. It uses the timeout of the monitor with the shortest
/// interval, if that monitor sets one.
Milliseconds Parameters::probe_timeout(ResourceIndex resource, const Operation& defaults) {
  const Operation* shortest = nullptr;
  for (const OperationIndex o : cluster_.resources[resource].operations) {
    const Operation& each = cluster_.operations[o];
    if (each.task != AgentTask::monitor || !each.enabled) continue;
    if (shortest == nullptr || each.interval < shortest->interval) shortest = &each;
  }
  if (shortest != nullptr && shortest->element.attribute("timeout")) return shortest->timeout;
  return defaults.timeout;
}

/// Returns the start delay. With `interval-origin`, it is the time until the next multiple of the interval after the
/// origin.
Milliseconds Parameters::delay_of(const Operation& operation) const {
  if (!operation.interval_origin || operation.interval.count() == 0) return operation.start_delay;
  const std::int64_t interval = operation.interval.count();
  const std::int64_t since = (cluster_.now.seconds - operation.interval_origin->seconds) * 1000;
  return Milliseconds{((-since % interval) + interval) % interval};
}

Parameters::CacheEntry Parameters::look_up(const Action& action, std::optional<OperationIndex> operation) {
  const InstanceIndex i(action.resource);
  const NodeIndex n(action.node);
  CacheEntry known;
  Attributes set;
  // The digest of a reload is compared with the parameters of the resource.
  const bool has_own_parameters = operation && action.task != Task::reload;
  for (const Attribute& each : has_own_parameters ? parameters(cluster_, i, n, *operation) : parameters(cluster_, i, n))
    set.emplace_back(each.name, each.value);
  if (!set.empty()) {
    known.parameters = static_cast<std::uint32_t>(plan_.attributes.size());
    plan_.attributes.push_back(std::move(set));
  }
  const ResourceIndex resource = cluster_.instances[i].resource;
  const Operation effective =
      operation ? cluster_.operations[*operation] : default_operation(cluster_, resource, operation_name(action.task));
  if (auto meta = operation_meta(cluster_, cluster_.resources[resource], effective); !meta.empty()) {
    known.meta = static_cast<std::uint32_t>(plan_.attributes.size());
    plan_.attributes.push_back(std::move(meta));
  }
  known.timeout = action.task == Task::probe && !operation ? probe_timeout(resource, effective) : effective.timeout;
  if (action.task == Task::stop && cluster_.resources[resource].orphan && !reproduces_pacemaker_)
    known.timeout = std::max<Milliseconds>(known.timeout, orphan_stop_timeout);
  known.start_delay = delay_of(effective);
  return known;
}

void Parameters::fill(Action& action) {
  if (action.resource == no_entry || action.node == no_entry || action.task == Task::milestone) return;
  const auto take = [&action](const CacheEntry& known) {
    action.parameters = known.parameters;
    if (action.meta == no_entry) action.meta = known.meta;
    action.timeout = known.timeout;
    action.start_delay = known.start_delay;
  };
  if (last_ && last_->first.resource == action.resource && last_->first.task == action.task &&
      last_->first.interval == action.interval)
    return take(last_->second);
  const ResourceIndex resource = cluster_.instances[InstanceIndex(action.resource)].resource;
  auto operation = find_operation(cluster_, resource, operation_name(action.task), action.interval);
  // An agent before OCF 1.1 is called with `reload`, and has its timeout under that name.
  if (!operation && action.task == Task::reload) operation = find_operation(cluster_, resource, "reload", {});
  const std::uint32_t node = varies_by_node(resource) ? action.node : no_entry;
  // An operation that is not configured has no index. Its key counts down from `no_entry`, so it matches no real one.
  const std::uint32_t unconfigured = no_entry - static_cast<std::uint32_t>(action.task);
  const auto [it, is_new] = cache_.try_emplace({action.resource, node, operation ? operation->value : unconfigured});
  if (is_new) it->second = look_up(action, operation);
  take(it->second);
  last_.reset();
  if (node == no_entry) last_.emplace(action, it->second);
}

void Parameters::route(Action& action, const PlacementResult& placement) const {
  if (action.node == no_entry || action.resource == no_entry || action.task == Task::milestone) return;
  const Node& node = cluster_.nodes[NodeIndex(action.node)];
  if (!node.connection) return;
  // An action that vacates the node uses the current host. Any other action uses the assigned host.
  const bool vacates = action.task == Task::stop || action.task == Task::demote || action.task == Task::migrate_to;
  const auto host_of = [&](InstanceIndex i) {
    const Assignment& place = placement.assignments[i];
    const auto host = vacates && place.current ? place.current : place.assigned ? place.assigned : place.current;
    return host ? host->value : no_entry;
  };
  action.via = host_of(*node.connection);
  if (node.container) action.host = host_of(*node.container);
}

// ---- names and summary

/// Fills Plan::nodes and Plan::resources. The latter lists all instances in the order of InstanceIndex, followed by all
/// resources in the order of ResourceIndex.
void add_names(const ClusterState& cluster, Plan& plan) {
  for (const Node& node : cluster.nodes) plan.nodes.push_back({std::string(node.name), std::string(node.id)});
  const auto parent_ids = [&](std::optional<ResourceIndex> parent) {
    std::vector<std::string> inside;
    for (; parent; parent = cluster.resources[*parent].parent) inside.emplace_back(cluster.resources[*parent].id);
    return inside;
  };
  // If several instances of an anonymous clone are active on one node, each keeps the name of its own history.
  std::map<std::pair<ResourceIndex, NodeIndex>, int> active_count;
  for (const Instance& instance : cluster.instances)
    for (const HistoryIndex r : instance.active) ++active_count[{instance.resource, cluster.histories[r].node}];
  const auto name_of = [&](const Instance& instance) {
    if (instance.active.empty()) return instance.history_name;
    const ResourceHistory& history = cluster.histories[instance.active.front()];
    return active_count[{instance.resource, history.node}] > 1 ? history.name : instance.history_name;
  };
  std::optional<std::pair<ResourceIndex, bool>> notify_cache;  // Caches notify_mode() across consecutive instances.
  plan.resources.reserve(cluster.instances.size() + cluster.resources.size());
  for (const Instance& instance : cluster.instances) {
    const Resource& resource = cluster.resources[instance.resource];
    PlannedResource planned{std::string(name_of(instance)),    std::string(instance.name),
                            std::string(resource.agent_class), std::string(resource.provider),
                            std::string(resource.type),        {},
                            parent_ids(resource.parent),       resource.orphan};
    if (!notify_cache || notify_cache->first != instance.resource)
      notify_cache = std::pair(instance.resource, notify_mode(cluster, instance.resource) == NotifyMode::all);
    planned.meta = instance_meta(cluster, instance, notify_cache->second);
    plan.resources.push_back(std::move(planned));
  }
  for (const Resource& resource : cluster.resources)
    plan.resources.push_back(
        {std::string(resource.id), std::string(resource.id), "", "", "", {}, parent_ids(resource.parent)});
}

/// Returns the word for the instance in the transition summary. A blocked action is reported as if it were executed,
/// and add_placements() marks it as blocked.
Verdict verdict_of(const SchedulingContext& ctx, InstanceIndex i) {
  const StateChange &run = ctx.changes[running_state(i)], &promotion = ctx.changes[promoted_state(i)];
  const Instance& instance = ctx.cluster.instances[i];
  const InstanceDiff& diff = ctx.diffs[i];
  if (run.migrates) return Verdict::migrate;
  if (run.begins && !instance.active.empty() && (run.ends || diff.repeat)) {
    // Repeating a pending start is not reported.
    if (!run.ends) return Verdict::leave;
    if (diff.failed) return Verdict::recover;
    const bool same = std::any_of(instance.active.begin(), instance.active.end(), [&](HistoryIndex r) {
      return ctx.cluster.histories[r].node == ctx.placement.assignments[i].assigned;
    });
    return same ? Verdict::restart : Verdict::move;
  }
  if (run.begins || (run.begin_blocked && instance.active.empty())) return Verdict::start;
  if (run.ends || run.end_blocked || diff.stop_extra)
    return run.end_blocked && ctx.rules.states[running_state(i)].later ? Verdict::restart : Verdict::stop;
  if (promotion.begins) return promotion.ends ? Verdict::repromote : Verdict::promote;
  if (promotion.ends) return Verdict::demote;
  // An action that a limit has blocked is reported with its reason.
  if (promotion.begin_blocked && promotion.because.why == Why::cannot_stop) return Verdict::promote;
  return diff.reload && run.holds ? Verdict::reload : Verdict::leave;
}

/// Adds the summary entry of each instance.
void add_placements(const SchedulingContext& ctx, Plan& plan) {
  // The guard time blocks actions after the rules are settled, so its effect is visible only in the actions.
  std::vector<Because> guard_reasons(ctx.cluster.instances.size());
  for (const Action& action : plan.actions)
    if (!action.runnable && action.because.why == Why::guarded && action.resource < guard_reasons.size())
      guard_reasons[action.resource] = action.because;
  for (const InstanceIndex i : ctx.cluster.instances.indexes()) {
    const StateChange &run = ctx.changes[running_state(i)], &promotion = ctx.changes[promoted_state(i)];
    const Assignment& place = ctx.placement.assignments[i];
    Placement placement{.resource = i.value, .decided_by = place.decided_by};
    if (place.current) placement.from = place.current->value;
    if (place.assigned) placement.to = place.assigned->value;
    placement.promotable = ctx.cluster.resources[ctx.cluster.instances[i].resource].clone.promotable;
    placement.was_promoted = place.current_role == Role::promoted;
    placement.promoted = place.assigned_role == Role::promoted;
    placement.verdict = verdict_of(ctx, i);
    // Of a resource that is active on several nodes and keeps running on one, the stop concerns another node.
    if (placement.verdict == Verdict::stop && ctx.diffs[i].stop_extra && !run.ends)
      for (const HistoryIndex r : ctx.cluster.instances[i].active)
        if (ctx.cluster.histories[r].node != place.assigned) placement.from = ctx.cluster.histories[r].node.value;
    const Because& held = guard_reasons[i.value];
    // An instance that only stops is not reported as blocked, even if it should also start and cannot.
    const bool only_stops = placement.verdict == Verdict::stop && run.ends;
    placement.blocked =
        held.why != Why::none ||
        (!only_stops && (run.end_blocked || run.begin_blocked || promotion.end_blocked || promotion.begin_blocked));
    // If the instance starts normally but cannot be promoted, the reason is that of the promotion.
    const bool only_starts = run.begins && run.because.why == Why::wanted && promotion.begin_blocked;
    const bool keeps_running = !run.ends && !run.begins && !run.end_blocked && !run.begin_blocked;
    if (placement.verdict != Verdict::leave)
      placement.because = held.why != Why::none ? held : only_starts || keeps_running ? promotion.because : run.because;
    plan.placements.push_back(placement);
  }
}

/// Adds warnings about conditions that need an administrator.
void add_warnings(const SchedulingContext& ctx, Plan& plan) {
  if (ctx.cluster.options.fencing && !ctx.cluster.can_fence)
    plan.warnings.push_back(msg::scheduler::starts_need_fence_device());
  if (!ctx.cluster.quorum && ctx.cluster.options.no_quorum != QuorumPolicy::ignore)
    plan.warnings.push_back(msg::scheduler::starts_need_quorum());
  for (const ResourceHistory& copy : ctx.cluster.histories)
    if (copy.instance && ctx.placement.assignments[*copy.instance].is_held() && is_stale_copy(ctx.cluster, copy))
      plan.warnings.push_back(msg::scheduler::stale_copy_blocks_unfencing(ctx.cluster.nodes[copy.node].name,
                                                                          ctx.cluster.resources[copy.resource].id));
  for (const InstanceIndex i : ctx.cluster.instances.indexes()) {
    const Instance& instance = ctx.cluster.instances[i];
    if (ctx.diffs[i].is_change_deferred)
      plan.warnings.push_back(msg::scheduler::device_change_deferred(ctx.cluster.resources[instance.resource].id));
    if (ctx.diffs[i].because.why != Why::active_twice &&
        !(instance.active.size() > 1 && ctx.placement.assignments[i].is_held()))
      continue;
    std::string nodes;
    for (const HistoryIndex r : instance.active)
      nodes.append(nodes.empty() ? "" : ", ").append(ctx.cluster.nodes[ctx.cluster.histories[r].node].name);
    plan.warnings.push_back(msg::scheduler::active_on_multiple_nodes(instance.name, instance.active.size(), nodes));
  }
}

}  // namespace

Plan make_plan(const SchedulingContext& ctx, ActionGraph graph) {
  Plan plan;
  add_names(ctx.cluster, plan);
  plan.attributes = std::move(graph.attributes);
  TopologicalSort sorter(graph, plan, plan.warnings);
  const std::vector<ActionId> order = sorter.run();
  std::vector<ActionId> place(order.size());
  for (ActionId at = 0; at < order.size(); ++at) place[order[at]] = at;
  plan.actions.reserve(order.size());
  Parameters parameters(ctx.cluster, ctx.options, plan);
  for (const ActionId old : order) {
    plan.actions.push_back(std::move(graph.actions[old]));
    parameters.fill(plan.actions.back());
    parameters.route(plan.actions.back(), ctx.placement);
  }
  for (const Dependency& dependency : sorter.dependencies) {
    Action& then = plan.actions[place[dependency.then]];
    then.after.push_back(place[dependency.first]);
  }
  // Prerequisites come first in the list, so one pass propagates "not runnable" to all dependent actions.
  for (Action& action : plan.actions) {
    std::sort(action.after.begin(), action.after.end());
    for (const ActionId first : action.after) action.runnable &= plan.actions[first].runnable;
  }
  add_placements(ctx, plan);
  add_warnings(ctx, plan);
  for (const Notes* notes : {&ctx.cluster.notes, &ctx.placement.notes})
    for (const Note& note : *notes)
      if (note.level >= Level::warning) plan.warnings.push_back(note.message);
  const ClusterOptions& options = ctx.cluster.options;
  plan.pace = {options.number("batch-limit"),          options.number("node-action-limit"),
               options.number("migration-limit"),      options.duration("cluster-delay"),
               options.duration("stonith-timeout"),    options.duration("cluster-recheck-interval"),
               options.is_on("start-failure-is-fatal")};
  plan.recheck_at = ctx.cluster.changes_at;
  return plan;
}

}  // namespace relevo::scheduler

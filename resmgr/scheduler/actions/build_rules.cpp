// Builds the states of all instances, and translates groups, bundles, remote nodes, order constraints and mandatory
// colocations into rules between them. rules.hpp describes the model.
#include <algorithm>
#include <map>

#include "common/base/text.hpp"
#include "resmgr/model/address_agent.hpp"
#include "resmgr/scheduler/actions/actions.hpp"
#include "resmgr/scheduler/input/history_queries.hpp"
#include "resmgr/scheduler/placement/resource_queries.hpp"

namespace relevo::scheduler {
namespace {

using MaybeNode = std::optional<NodeIndex>;

/// One instance of a resource as a constraint sees it, with its current and assigned node. `states` has the state of
/// each primitive in it, so a group has several. A resource that is not cloned has one InstanceStates.
struct InstanceStates {
  MaybeNode current, assigned;
  std::vector<StateIndex> states;
};

/// Builds the rules. Each `add_*_rules` method handles one source of dependencies.
class RuleBuilder {
 public:
  RuleBuilder(const ClusterState& cluster, const PlacementResult& placement, const InstanceDiffs& diffs)
      : cluster_(cluster), placement_(placement), diffs_(diffs) {}
  Rules run();

 private:
  void add_states();
  void add_group_rules();
  void add_replica_rules();
  void add_connection_rules();
  void add_order_rules();
  void add_colocation_rules();
  void add_set_rules(const Order& order, const OrderSet& first, const OrderSet& then);
  void add_order(const Order& order, ResourceIndex first, AgentTask first_task, ResourceIndex then,
                 AgentTask then_task);
  void add_stop_order(const Order& order, const std::vector<InstanceStates>& first, Edge edge,
                      const std::vector<InstanceStates>& then, Edge then_edge, bool also_restarts);

  void rule(RuleKind kind, StateIndex a, Edge at, StateIndex b, Edge bt, bool weak = false) {
    rules_.rules.push_back({kind, {a, at}, {b, bt}, weak});
  }
  /// Makes `then` depend on `first`. It can begin only after `first` has begun. It ends if `first` ends, and before it.
  /// If `first` begins while `then` holds, `then` restarts.
  void require(StateIndex first, StateIndex then) {
    rule(RuleKind::needs, first, Edge::begins, then, Edge::begins);
    stop_before(first, then);
    rule(RuleKind::forces_end, first, Edge::begins, then, Edge::ends);
  }
  /// Makes `then` end if `first` ends, and before it.
  void stop_before(StateIndex first, StateIndex then) {
    rule(RuleKind::forces_end, first, Edge::ends, then, Edge::ends);
    rule(RuleKind::before, then, Edge::ends, first, Edge::ends);
  }
  /// Orders the beginnings if both happen. With `reverse`, it also orders the ends in the opposite direction.
  void order(StateIndex first, StateIndex then, bool reverse, bool weak) {
    rule(RuleKind::before, first, Edge::begins, then, Edge::begins, weak);
    if (reverse) rule(RuleKind::before, then, Edge::ends, first, Edge::ends, weak);
  }

  /// Returns the highest number of instances of any primitive in the resource.
  [[nodiscard]] std::uint32_t instance_count(ResourceIndex resource) const;
  /// Returns the instances of a resource. `promotion` selects the promoted states instead of the running ones.
  /// `as_first` is true if the resource is the one that is depended on, which matters only for bundles.
  [[nodiscard]] std::vector<InstanceStates> instances_of(ResourceIndex resource, bool promotion, bool as_first) const;
  void collect(ResourceIndex resource, std::uint32_t instance, bool promotion, bool as_first, InstanceStates& to) const;
  /// Returns a compound state that holds while `min_members` of the members hold. Equal requests share one state.
  StateIndex compound_state(std::vector<StateIndex> members, std::size_t min_members, ResourceIndex subject);
  StateIndex resource_state(ResourceIndex resource, bool promotion, const std::vector<InstanceStates>& instances_of);
  StateIndex never_state(ResourceIndex subject);
  /// Returns true if the resource has the legacy meta attribute `restart-type=restart`. An optional order then restarts
  /// it too.
  [[nodiscard]] bool has_restart_type(ResourceIndex resource) const;

  const ClusterState& cluster_;
  const PlacementResult& placement_;
  const InstanceDiffs& diffs_;
  Rules rules_;
  /// Maps an interleaved clone to the clones that it has a mandatory order after.
  std::multimap<ResourceIndex, ResourceIndex> chained_;
  /// Pairs of a resource and the state of an uncloned resource that has a mandatory order after it.
  std::vector<std::pair<ResourceIndex, StateIndex>> ordered_after_;
  /// The cache of compound_state() and never_state().
  std::map<std::pair<std::vector<std::uint32_t>, std::size_t>, StateIndex> cache_;
};

// ---- states

/// Translates the result of placement into the reason that the plan reports.
Because because_of(const ClusterState& cluster, const Assignment& assignment) {
  if (assignment.assigned) {
    const Why why = assignment.blocker == StartBlocker::no_quorum         ? Why::no_quorum
                    : assignment.blocker == StartBlocker::no_fence_device ? Why::no_fence_device
                    : assignment.blocker == StartBlocker::node_pending    ? Why::unknown_state
                                                                          : Why::wanted;
    return {why, Task::start, no_entry, no_entry};
  }
  const bool then_task =
      assignment.outcome == Outcome::primary_stopped || assignment.outcome == Outcome::member_stopped;
  const Why why = assignment.outcome == Outcome::no_quorum        ? Why::no_quorum
                  : assignment.outcome == Outcome::orphan         ? Why::removed
                  : assignment.outcome == Outcome::held_unmanaged ? Why::unmanaged
                  : then_task                                     ? Why::together_with
                                                                  : Why::no_place;
  if (why == Why::no_place && assignment.outcome != Outcome::disabled && assignment.current) {
    const Node& node = cluster.nodes[*assignment.current];
    if (node.standby) return {Why::node_standby, Task::start, assignment.current->value, no_entry};
    if (node.shutdown) return {Why::node_leaves, Task::start, assignment.current->value, no_entry};
  }
  return {why, Task::start, assignment.because_of ? plan_resource_index(cluster, *assignment.because_of) : no_entry,
          no_entry};
}

/// Creates the running and the promoted state of each instance. The promoted state depends on the running state.
void RuleBuilder::add_states() {
  rules_.states = Table<StateIndex, State>(InstanceState::count(cluster_));
  for (const InstanceIndex i : cluster_.instances.indexes()) {
    const Assignment& assignment = placement_.assignments[i];
    const InstanceDiff& diff = diffs_[i];
    State& run = rules_.states[running_state(i)];
    for (const HistoryIndex r : cluster_.instances[i].active) run.now |= may_run(cluster_.histories[r]);
    run.later = assignment.assigned.has_value();
    run.cannot_end = assignment.is_held();
    run.cannot_begin = assignment.is_held() || assignment.blocker != StartBlocker::none;
    // A blocked instance does not satisfy its dependents. Nor does a held instance whose node is fenced, because it
    // stops with the node and is not restarted.
    run.broken = assignment.outcome == Outcome::held_blocked ||
                 (run.cannot_end && assignment.current && placement_.nodes[*assignment.current].fence);
    run.restart = diff.running;
    run.repeat = diff.repeat;
    run.can_migrate = diff.can_migrate;
    // With multiple-active=stop_unexpected the expected instance keeps running. Its dependents may have used the other
    // one, so they restart.
    run.restarts_dependents = diff.stop_extra && !cluster_.instances[i].migration && !cluster_.instances[i].incumbent;
    run.because = diff.because.why != Why::none ? diff.because : because_of(cluster_, assignment);
    run.subject = i.value;
    State& promotion = rules_.states[promoted_state(i)];
    promotion.now = assignment.current_role == Role::promoted;
    promotion.later = assignment.assigned_role == Role::promoted;
    promotion.cannot_end = run.cannot_end;
    promotion.cannot_begin = run.cannot_begin;
    promotion.restart = diff.promoted;
    promotion.because = run.because;
    promotion.subject = i.value;
    promotion.task = Task::promote;
    if (promotion.now || promotion.later) require(running_state(i), promoted_state(i));
  }
}

StateIndex RuleBuilder::compound_state(std::vector<StateIndex> members, std::size_t min_members,
                                       ResourceIndex subject) {
  if (members.size() == 1 && min_members == 1) return members.front();
  std::pair<std::vector<std::uint32_t>, std::size_t> key{{}, min_members};
  key.first.reserve(members.size());
  for (const StateIndex member : members) key.first.push_back(member.value);
  const auto [it, is_new] = cache_.try_emplace(std::move(key));
  if (!is_new) return it->second;
  State state;
  state.min_members = static_cast<std::uint32_t>(std::max<std::size_t>(min_members, 1));
  state.members = std::move(members);
  state.subject = plan_resource_index(cluster_, subject);
  state.task = Task::milestone;
  for (const StateIndex member : state.members) state.now |= rules_.states[member].now;
  return it->second = rules_.states.add(std::move(state));
}

/// Returns a state that never holds. It stands for a required instance of `subject` that does not exist.
StateIndex RuleBuilder::never_state(ResourceIndex subject) {
  const auto [it, is_new] = cache_.try_emplace(std::pair(std::vector<std::uint32_t>(), std::size_t{subject.value}));
  if (!is_new) return it->second;
  State state;
  state.subject = plan_resource_index(cluster_, subject);
  return it->second = rules_.states.add(std::move(state));
}

bool RuleBuilder::has_restart_type(ResourceIndex resource) const {
  const auto all = meta_attributes(cluster_, resource);
  return std::any_of(all.begin(), all.end(),
                     [](const Attribute& a) { return a.name == "restart-type" && a.value == "restart"; });
}

// ---- instances

std::uint32_t RuleBuilder::instance_count(ResourceIndex resource) const {
  const Resource& row = cluster_.resources[resource];
  if (row.kind == ResourceKind::primitive) return row.instances.count;
  std::uint32_t most = 0;
  for (const ResourceIndex child : row.children) most = std::max(most, instance_count(child));
  return most;
}

/// Adds the states of one instance to `to`.
///
/// A bundle replica is located where its container is. Its dependents wait for the bundled primitive if there is one.
/// If the bundle is itself the dependent, the container waits. Only the bundled primitive has a promoted state.
void RuleBuilder::collect(ResourceIndex resource, std::uint32_t instance, bool promotion, bool as_first,
                          InstanceStates& to) const {
  const Resource& row = cluster_.resources[resource];
  if (row.kind == ResourceKind::primitive) {
    if (instance >= row.instances.count) return;
    const InstanceIndex i = row.instances[instance];
    to.states.push_back(promotion ? promoted_state(i) : running_state(i));
    const Assignment& assignment = placement_.assignments[i];
    if (!to.current) to.current = assignment.current;
    if (!to.assigned) to.assigned = assignment.assigned;
    return;
  }
  if (row.kind != ResourceKind::bundle) {
    for (const ResourceIndex child : row.children) collect(child, instance, promotion, as_first, to);
    return;
  }
  const auto [content, address, container, connection] = bundle_primitives(cluster_, resource);
  if (container) {
    InstanceStates host;
    collect(*container, instance, false, as_first, host);
    to.current = host.current;
    to.assigned = host.assigned;
    if (!promotion && (!as_first || !content)) to.states = host.states;
  }
  if (content && (promotion || as_first)) collect(*content, instance, promotion, as_first, to);
}

std::vector<InstanceStates> RuleBuilder::instances_of(ResourceIndex resource, bool promotion, bool as_first) const {
  std::vector<InstanceStates> all(instance_count(resource));
  for (std::uint32_t k = 0; k < all.size(); ++k) collect(resource, k, promotion, as_first, all[k]);
  std::erase_if(all, [](const InstanceStates& instance) { return instance.states.empty(); });
  return all;
}

/// Returns the state of a resource as a whole. A group needs all its members. A clone needs one instance, or clone-min
/// instances if that is set. The promoted role needs one instance.
StateIndex RuleBuilder::resource_state(ResourceIndex resource, bool promotion, const std::vector<InstanceStates>& all) {
  std::vector<StateIndex> each;
  each.reserve(all.size());
  for (const InstanceStates& instance : all)
    each.push_back(compound_state(instance.states, instance.states.size(), resource));
  if (each.empty()) return never_state(resource);
  const std::size_t least = promotion ? 1 : std::max<std::size_t>(cluster_.resources[resource].clone.min, 1);
  return compound_state(std::move(each), least, resource);
}

// ---- dependencies

/// Makes each group member depend on the previous one, separately for each instance of a cloned group.
/// In a promotable group, the promoted roles depend on each other in the same way.
/// With relevo-parallel-addresses, consecutive virtual IPs count as one member.
void RuleBuilder::add_group_rules() {
  for (const ResourceIndex r : cluster_.resources.indexes()) {
    const Resource& group = cluster_.resources[r];
    if (group.kind != ResourceKind::group || !group.ordered) continue;
    const bool has_parallel_addresses = std::ranges::any_of(meta_attributes(cluster_, r), [](const Attribute& a) {
      return a.name == model::parallel_addresses_attribute && parse_bool(a.value).value_or(false);
    });
    const auto is_parallel = [&](ResourceIndex member) {
      const Resource& row = cluster_.resources[member];
      return has_parallel_addresses && model::is_address_agent(row.agent_class, row.provider, row.type);
    };
    std::vector<ResourceIndex> previous_stage, stage;
    for (const ResourceIndex member : group.children) {
      if (stage.empty() || !is_parallel(member) || !is_parallel(stage.back())) {
        previous_stage.swap(stage);
        stage.clear();
      }
      stage.push_back(member);
      for (const ResourceIndex before : previous_stage)
        for (std::uint32_t k = 0;
             k < cluster_.resources[member].instances.count && k < cluster_.resources[before].instances.count; ++k) {
          const InstanceIndex a = cluster_.resources[before].instances[k], b = cluster_.resources[member].instances[k];
          require(running_state(a), running_state(b));
          const bool promoted = rules_.states[promoted_state(b)].now || rules_.states[promoted_state(b)].later;
          if (promoted) require(promoted_state(a), promoted_state(b));
        }
    }
  }
}

/// Makes the container of each replica depend on its IP address, and stops the bundled primitive before the container.
/// add_connection_rules() orders the connection and the start of the bundled primitive.
void RuleBuilder::add_replica_rules() {
  for (const ResourceIndex r : cluster_.resources.indexes()) {
    const Resource& row = cluster_.resources[r];
    if (row.kind != ResourceKind::bundle) continue;
    const BundlePrimitives parts = bundle_primitives(cluster_, r);
    for (std::uint32_t k = 0; k < instance_count(r); ++k) {
      const auto instance_of = [&](std::optional<ResourceIndex> part) -> std::optional<InstanceIndex> {
        if (!part || k >= cluster_.resources[*part].instances.count) return std::nullopt;
        return cluster_.resources[*part].instances[k];
      };
      const auto content = instance_of(parts.content), address = instance_of(parts.address),
                 container = instance_of(parts.container);
      if (address && container) require(running_state(*address), running_state(*container));
      if (container && content) stop_before(running_state(*container), running_state(*content));
    }
  }
}

/// Makes resources on a remote, guest or bundle node depend on its connection, and the connection on its container.
///
/// A restart of the connection alone does not restart the resources. A stop of the container stops them.
void RuleBuilder::add_connection_rules() {
  for (const NodeIndex n : cluster_.nodes.indexes()) {
    const Node& node = cluster_.nodes[n];
    if (node.connection && node.container) require(running_state(*node.container), running_state(*node.connection));
  }
  for (const InstanceIndex i : cluster_.instances.indexes()) {
    const Assignment& assignment = placement_.assignments[i];
    if (assignment.assigned)
      if (const auto& connection = cluster_.nodes[*assignment.assigned].connection)
        rule(RuleKind::needs, running_state(*connection), Edge::begins, running_state(i), Edge::begins);
    const std::string_view container = cluster_.resources[cluster_.instances[i].resource].options.container;
    if (const auto container_resource = container.empty() ? std::nullopt : find_resource(cluster_, container))
      if (!cluster_.resources[*container_resource].instances.empty())
        require(running_state(cluster_.resources[*container_resource].instances[0]), running_state(i));
    for (const HistoryIndex r : cluster_.instances[i].active) {
      const Node& node = cluster_.nodes[cluster_.histories[r].node];
      // If the guest is fenced by stopping its container, the resource stops with it and needs no order.
      if (node.container && node.connection && diffs_[*node.connection].guest_lost) continue;
      // The resource stops before the connection does. If the node is unreachable, the connection waits for that only
      // if it is a remote connection that will be started again.
      const bool stops_normally = node.online && !placement_.nodes[cluster_.histories[r].node].fence;
      if (node.connection && (stops_normally || (!node.container && placement_.assignments[*node.connection].assigned)))
        rule(RuleKind::before, running_state(i), Edge::ends, running_state(*node.connection), Edge::ends);
      if (node.container) stop_before(running_state(*node.container), running_state(i));
    }
  }
}

/// Prevents a mandatory dependent from running while its primary cannot run. Placement has handled the nodes, but the
/// primary's start can still be blocked. A colocation implies no order.
void RuleBuilder::add_colocation_rules() {
  for (const Colocation& c : cluster_.colocations) {
    if (!c.score.is_plus_infinity()) continue;
    const bool promoted = c.primary_role == Role::promoted;
    const StateIndex first = resource_state(c.primary, promoted, instances_of(c.primary, promoted, true));
    for (const InstanceStates& instance : instances_of(c.dependent, c.dependent_role == Role::promoted, false))
      for (const StateIndex member_state : instance.states)
        if (rules_.states[member_state].later) rule(RuleKind::needs, first, Edge::ends, member_state, Edge::begins);
  }
}

void RuleBuilder::add_order_rules() {
  for (const Order& order : cluster_.orders) {
    for (std::size_t s = 0; s < order.sets.size(); ++s) {
      const OrderSet& set = order.sets[s];
      if (set.sequential)
        for (std::size_t m = 1; m < set.members.size(); ++m)
          add_order(order, set.members[m - 1], set.task, set.members[m], set.task);
      if (s > 0) add_set_rules(order, order.sets[s - 1], set);
    }
  }
  // Interleaving orders instances only node by node. A resource that starts after an interleaved clone as a whole
  // therefore also gets an optional order after each clone that precedes it, directly or through a chain.
  if (!chained_.empty())
    for (const auto& [clone, member_state] : ordered_after_) {
      std::vector<ResourceIndex> chain{clone};
      for (std::size_t at = 0; at < chain.size(); ++at) {
        const auto [begin, end] = chained_.equal_range(chain[at]);
        for (auto next = begin; next != end; ++next)
          if (std::find(chain.begin(), chain.end(), next->second) == chain.end()) {
            chain.push_back(next->second);
            order(resource_state(next->second, false, instances_of(next->second, false, true)), member_state, false,
                  true);
          }
      }
    }
}

/// Adds the rules between two consecutive sets of an order constraint.
void RuleBuilder::add_set_rules(const Order& order, const OrderSet& first, const OrderSet& then) {
  if (first.members.empty() || then.members.empty()) return;
  const bool promoted = first.task == AgentTask::promote;
  std::vector<StateIndex> each;
  each.reserve(first.members.size());
  for (const ResourceIndex a : first.members)
    each.push_back(resource_state(a, promoted, instances_of(a, promoted, true)));
  const StateIndex any = compound_state(std::move(each), 1, first.members.front());
  const auto begins = [](AgentTask task) { return task == AgentTask::start || task == AgentTask::promote; };
  const bool several = first.members.size() + then.members.size() > 2 && begins(first.task) && begins(then.task);
  const bool reverse = order.symmetrical && order.kind != OrderKind::serialize;
  for (const ResourceIndex b : then.members)
    for (const InstanceStates& instance : instances_of(b, then.task == AgentTask::promote, false))
      for (const StateIndex member_state : instance.states) {
        // The whole first set precedes the whole next set. The chain through sequential members is not enough, because
        // it breaks at a member that has no action.
        if (several) this->order(any, member_state, reverse, order.kind != OrderKind::mandatory);
        if (first.require_all || order.kind != OrderKind::mandatory) continue;
        if (then.sequential && b != then.members.front()) continue;
        // With require-all=false, one active member is enough. The next set waits for all members that are starting,
        // and stops only if no member keeps running.
        rule(RuleKind::needs, any, Edge::begins, member_state, Edge::begins);
        if (order.symmetrical) stop_before(any, member_state);
      }
  if (!first.require_all) return;
  // A sequential set is linked through its last or first member. Any other set is linked through all its members.
  std::vector<ResourceIndex> last = first.members, next = then.members;
  if (first.sequential) last = {first.members.back()};
  if (then.sequential) next = {then.members.front()};
  for (const ResourceIndex a : last)
    for (const ResourceIndex b : next) add_order(order, a, first.task, b, then.task);
}

/// Adds the rules for "action `first_task` of `first`, then action `then_task` of `then`". The resources can be of any
/// kind.
///
/// add_stop_order() handles orders with a stop or demote. For starts and promotions, there are four cases:
///
/// - Serialize: the actions are only ordered.
/// - Interleaved clones: each instance depends on the instance of `first` on its own node. The `interleave` setting of
///   `then` decides.
/// - Optional: the actions are ordered if both happen.
/// - Mandatory: `then` needs `first` as a whole. If the order is symmetrical, `then` also stops and restarts with it.
void RuleBuilder::add_order(const Order& constraint, ResourceIndex first, AgentTask first_task, ResourceIndex then,
                            AgentTask then_task) {
  const bool promoted = first_task == AgentTask::promote || first_task == AgentTask::demote;
  const bool then_promoted = then_task == AgentTask::promote || then_task == AgentTask::demote;
  const Edge edge = first_task == AgentTask::stop || first_task == AgentTask::demote ? Edge::ends : Edge::begins;
  const Edge then_edge = then_task == AgentTask::stop || then_task == AgentTask::demote ? Edge::ends : Edge::begins;
  const std::vector<InstanceStates> from = instances_of(first, promoted, true),
                                    to = instances_of(then, then_promoted, false);
  if (from.empty() || to.empty()) return;
  if (edge != Edge::begins || then_edge != Edge::begins)
    return add_stop_order(constraint, from, edge, to, then_edge, has_restart_type(then));
  const bool mandatory = constraint.kind == OrderKind::mandatory, serial = constraint.kind == OrderKind::serialize;
  const bool reverse = constraint.symmetrical;
  const auto is_cloned = [&](ResourceIndex r) { return enclosing_clone(cluster_, r).has_value(); };
  const bool min_members =
      cluster_.resources[first].clone.min > 0;  // With clone-min, only the number of instances matters.
  const bool interleaved = is_cloned(first) && is_cloned(then) && !min_members &&
                           cluster_.resources[*enclosing_clone(cluster_, then)].clone.interleave;
  const bool shared = cluster_.resources[first].clone.node_max > 1;
  const bool also_restarts = !mandatory && !serial && has_restart_type(then);
  const StateIndex all = resource_state(first, promoted, from);
  const bool is_new_bundle = cluster_.resources[first].kind == ResourceKind::bundle && !rules_.states[all].now;
  if (interleaved && mandatory) chained_.emplace(then, first);
  for (const InstanceStates& instance : to) {
    std::optional<StateIndex> here, there;  // The instance of `first` on the current and on the assigned node.
    if (is_cloned(first))
      for (const InstanceStates& other : from) {
        const auto state = [&] { return compound_state(other.states, other.states.size(), first); };
        if (instance.current && other.current == instance.current) here = state();
        if (instance.assigned && other.assigned == instance.assigned) there = state();
      }
    const bool stays = instance.current && (instance.current == instance.assigned || (interleaved && !here && !there));
    if (stays && !here)
      here = there || !interleaved ? there : never_state(first);  // An interleaved instance needs a peer.
    // An interleaved bundle replica without a peer on its assigned node depends on `first` as a whole instead.
    const bool has_peer =
        interleaved && (there || !instance.assigned || cluster_.resources[then].kind != ResourceKind::bundle);
    // The dependent stops before the instance on its current node does. If it stays on that node, it also restarts
    // whenever that instance stops or starts.
    const auto depend_on_local = [&](StateIndex member_state) {
      rule(RuleKind::before, member_state, Edge::ends, *here, Edge::ends);
      if (!stays) return;
      // Only an interleaved dependent needs that instance. Another one would restart in every plan beside an instance
      // that never reaches the state, such as a replica. After a failed demote, the instance may still be promoted.
      const auto may_be_promoted_here = [&](const ResourceHistory& r) {
        return r.demote_failed && r.node == *instance.current &&
               top_of(cluster_, r.resource) == top_of(cluster_, first);
      };
      if (has_peer || rules_.states[*here].now || std::ranges::any_of(cluster_.histories, may_be_promoted_here))
        rule(RuleKind::forces_end, *here, Edge::ends, member_state, Edge::ends);
      rule(RuleKind::forces_end, *here, Edge::begins, member_state, Edge::ends);
      rule(RuleKind::before, *here, Edge::ends, member_state, Edge::begins);
    };
    for (const StateIndex member_state : instance.states) {
      if (serial) {
        order(all, member_state, false, true);
      } else if (has_peer) {
        if (mandatory && instance.assigned)
          rule(RuleKind::needs, there ? *there : never_state(first), Edge::begins, member_state, Edge::begins);
        // If several instances can share a node, none of them is the peer, so the dependent waits for all of them.
        if (!mandatory && there) order(shared ? all : *there, member_state, false, true);
        if (!here || !reverse) continue;
        if (mandatory)
          depend_on_local(member_state);
        else
          rule(RuleKind::before, member_state, Edge::ends, *here, Edge::ends, true);
      } else if (!mandatory) {
        order(all, member_state, reverse, true);
        if (also_restarts) rule(RuleKind::forces_end, all, Edge::begins, member_state, Edge::ends);
      } else {
        rule(RuleKind::needs, all, Edge::begins, member_state, Edge::begins);
        if (!is_cloned(then)) ordered_after_.emplace_back(first, member_state);
        if (!reverse) continue;
        stop_before(all, member_state);
        // With clone-min, a starting instance restarts nothing. Otherwise an uncloned dependent of a clone restarts
        // only with the instance on its own node. A dependent that is a non-interleaved clone restarts with any
        // instance.
        if (min_members) continue;
        if (!is_cloned(first) || is_cloned(then) || is_new_bundle)
          rule(RuleKind::forces_end, all, Edge::begins, member_state, Edge::ends);
        else if (here)
          depend_on_local(member_state);
      }
    }
  }
}

/// Adds the rules for an order in which at least one action is a stop or demote. The actions are ordered if both are in
/// the plan. A symmetrical order also orders the opposite actions in reverse. Such orders can contradict each other, so
/// they are weak.
void RuleBuilder::add_stop_order(const Order& constraint, const std::vector<InstanceStates>& first, Edge edge,
                                 const std::vector<InstanceStates>& then, Edge then_edge, bool also_restarts) {
  const auto opposite = [](Edge t) { return t == Edge::begins ? Edge::ends : Edge::begins; };
  for (const InstanceStates& a : first)
    for (const InstanceStates& b : then)
      for (const StateIndex x : a.states)
        for (const StateIndex y : b.states) {
          if (x == y) continue;
          rule(RuleKind::before, x, edge, y, then_edge, true);
          if (also_restarts && constraint.kind == OrderKind::optional && then_edge == Edge::ends)
            rule(RuleKind::forces_end, x, edge, y, then_edge);
          // With a mandatory "stop A, then stop B", B cannot stop while A cannot.
          if (constraint.kind == OrderKind::mandatory && edge == Edge::ends && then_edge == Edge::ends)
            rule(RuleKind::needs, x, edge, y, then_edge);
          if (constraint.symmetrical) rule(RuleKind::before, y, opposite(then_edge), x, opposite(edge), true);
        }
}

Rules RuleBuilder::run() {
  add_states();
  add_group_rules();
  add_replica_rules();
  add_connection_rules();
  add_order_rules();
  add_colocation_rules();
  return std::move(rules_);
}

}  // namespace

Rules make_rules(const ClusterState& cluster, const PlacementResult& placement, const InstanceDiffs& diffs) {
  return RuleBuilder(cluster, placement, diffs).run();
}

}  // namespace relevo::scheduler

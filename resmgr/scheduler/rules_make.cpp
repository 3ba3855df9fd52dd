// Builds the states of all instances, and translates groups, bundles, remote nodes, order constraints and mandatory
// colocations into rules between them. rules.hpp describes the model.
#include <algorithm>
#include <map>

#include "resmgr/scheduler/steps.hpp"
#include "resmgr/scheduler/steps_past.hpp"

namespace relevo::scheduler {
namespace {

using MaybeNode = std::optional<NodeIndex>;

/// One instance of a resource as a constraint sees it, with its current and assigned node. `leaves` has the state of
/// each primitive in it, so a group has several. A resource that is not cloned has one Copy.
struct Copy {
  MaybeNode now, wanted;
  std::vector<StateIndex> leaves;
};

/// Builds the rules. Each `tie_*` method handles one source of dependencies.
class Maker {
 public:
  Maker(const Facts& facts, const Places& places, const Needs& needs) : facts_(facts), places_(places), needs_(needs) {}
  Rules run();

 private:
  void add_states();
  void tie_groups();
  void tie_replicas();
  void tie_nodes();
  void tie_orders();
  void tie_colocations();
  void tie_sets(const Order& order, const OrderSet& first, const OrderSet& then);
  void tie(const Order& order, ResourceIndex first, AgentTask does, ResourceIndex then, AgentTask follows);
  void tie_other(const Order& order, const std::vector<Copy>& first, Turn turn, const std::vector<Copy>& then,
                 Turn reply, bool clings);

  void rule(RuleKind kind, StateIndex a, Turn at, StateIndex b, Turn bt, bool weak = false) {
    rules_.rules.push_back({kind, {a, at}, {b, bt}, weak});
  }
  /// Makes `then` depend on `first`. It can begin only after `first` has begun. It ends if `first` ends, and before it.
  /// If `first` begins while `then` holds, `then` restarts.
  void lean(StateIndex first, StateIndex then) {
    rule(RuleKind::needs, first, Turn::begins, then, Turn::begins);
    hang(first, then);
    rule(RuleKind::entails, first, Turn::begins, then, Turn::ends);
  }
  /// Makes `then` end if `first` ends, and before it.
  void hang(StateIndex first, StateIndex then) {
    rule(RuleKind::entails, first, Turn::ends, then, Turn::ends);
    rule(RuleKind::before, then, Turn::ends, first, Turn::ends);
  }
  /// Orders the beginnings if both happen. With `reverse`, it also orders the ends in the opposite direction.
  void order(StateIndex first, StateIndex then, bool reverse, bool weak) {
    rule(RuleKind::before, first, Turn::begins, then, Turn::begins, weak);
    if (reverse) rule(RuleKind::before, then, Turn::ends, first, Turn::ends, weak);
  }

  /// Returns the highest number of instances of any primitive in the resource.
  [[nodiscard]] std::uint32_t copies_of(ResourceIndex resource) const;
  /// Returns the instances of a resource. `promotion` selects the promoted states instead of the running ones.
  /// `as_first` is true if the resource is the one that is depended on, which matters only for bundles.
  [[nodiscard]] std::vector<Copy> copies(ResourceIndex resource, bool promotion, bool as_first) const;
  void collect(ResourceIndex resource, std::uint32_t copy, bool promotion, bool as_first, Copy& to) const;
  /// Returns a compound state that holds while `enough` of the members hold. Equal requests share one state.
  StateIndex many(std::vector<StateIndex> members, std::size_t enough, ResourceIndex subject);
  StateIndex whole(ResourceIndex resource, bool promotion, const std::vector<Copy>& copies);
  StateIndex never(ResourceIndex subject);
  /// Returns true if the resource has the legacy meta attribute `restart-type=restart`. An optional order then restarts
  /// it too.
  [[nodiscard]] bool restarts_with_it(ResourceIndex resource) const;

  const Facts& facts_;
  const Places& places_;
  const Needs& needs_;
  Rules rules_;
  /// Maps an interleaved clone to the clones that it has a mandatory order after.
  std::multimap<ResourceIndex, ResourceIndex> chained_;
  /// Pairs of a resource and the state of an uncloned resource that has a mandatory order after it.
  std::vector<std::pair<ResourceIndex, StateIndex>> behind_;
  /// The cache of many() and never().
  std::map<std::pair<std::vector<std::uint32_t>, std::size_t>, StateIndex> known_;
};

// ---- states

/// Translates the result of placement into the reason that the plan reports.
Because because_of(const Facts& facts, const Place& place) {
  if (place.wanted) {
    const Why why = place.hold == Hold::no_quorum         ? Why::no_quorum
                    : place.hold == Hold::no_fence_device ? Why::no_fence_device
                    : place.hold == Hold::node_pending    ? Why::unknown_state
                                                          : Why::wanted;
    return {why, Task::start, no_entry, no_entry};
  }
  const bool follows = place.outcome == Outcome::leader_stopped || place.outcome == Outcome::member_stopped;
  const Why why = place.outcome == Outcome::no_quorum         ? Why::no_quorum
                  : place.outcome == Outcome::orphan          ? Why::removed
                  : place.outcome == Outcome::stays_unmanaged ? Why::unmanaged
                  : follows                                   ? Why::together_with
                                                              : Why::no_place;
  if (why == Why::no_place && place.outcome != Outcome::disabled && place.now) {
    const Node& node = facts.nodes[*place.now];
    if (node.standby) return {Why::node_standby, Task::start, place.now->value, no_entry};
    if (node.shutdown) return {Why::node_leaves, Task::start, place.now->value, no_entry};
  }
  // Plan::resources lists all instances first and then all resources, so a ResourceIndex needs this offset.
  const auto whole = static_cast<std::uint32_t>(facts.instances.size());
  return {why, Task::start, place.because_of ? whole + place.because_of->value : no_entry, no_entry};
}

/// Creates the running and the promoted state of each instance. The promoted state depends on the running state.
void Maker::add_states() {
  rules_.states = Table<StateIndex, State>(facts_.instances.size() * 2);
  for (const InstanceIndex i : facts_.instances.indexes()) {
    const Place& place = places_.places[i];
    const Need& need = needs_[i];
    State& run = rules_.states[running_state(i)];
    for (const RecordIndex r : facts_.instances[i].active) run.now |= may_run(facts_.records[r]);
    run.later = place.wanted.has_value();
    run.fixed = place.is_held();
    run.barred = place.is_held() || place.hold != Hold::none;
    // A blocked instance does not satisfy its dependents. Nor does a held instance whose node is fenced, because it
    // stops with the node and is not restarted.
    run.broken = place.outcome == Outcome::stays_blocked || (run.fixed && place.now && places_.fates[*place.now].fence);
    run.renewal = need.running;
    run.again = need.again;
    run.live = need.live;
    // With multiple-active=stop_unexpected the expected instance keeps running. Its dependents may have used the other
    // one, so they restart.
    run.disturbed = need.extra && !facts_.instances[i].migration;
    run.because = need.because.why != Why::none ? need.because : because_of(facts_, place);
    run.subject = i.value;
    State& lead = rules_.states[promoted_state(i)];
    lead.now = place.role_now == Role::promoted;
    lead.later = place.role_wanted == Role::promoted;
    lead.fixed = run.fixed;
    lead.barred = run.barred;
    lead.renewal = need.promoted;
    lead.because = run.because;
    lead.subject = i.value;
    lead.task = Task::promote;
    if (lead.now || lead.later) lean(running_state(i), promoted_state(i));
  }
}

StateIndex Maker::many(std::vector<StateIndex> members, std::size_t enough, ResourceIndex subject) {
  if (members.size() == 1 && enough == 1) return members.front();
  std::pair<std::vector<std::uint32_t>, std::size_t> key{{}, enough};
  key.first.reserve(members.size());
  for (const StateIndex member : members) key.first.push_back(member.value);
  const auto [it, is_new] = known_.try_emplace(std::move(key));
  if (!is_new) return it->second;
  State state;
  state.enough = static_cast<std::uint32_t>(std::max<std::size_t>(enough, 1));
  state.members = std::move(members);
  state.subject = static_cast<std::uint32_t>(facts_.instances.size()) + subject.value;
  state.task = Task::milestone;
  for (const StateIndex member : state.members) state.now |= rules_.states[member].now;
  return it->second = rules_.states.add(std::move(state));
}

/// Returns a state that never holds. It stands for a required instance of `subject` that does not exist.
StateIndex Maker::never(ResourceIndex subject) {
  const auto [it, is_new] = known_.try_emplace(std::pair(std::vector<std::uint32_t>(), std::size_t{subject.value}));
  if (!is_new) return it->second;
  State state;
  state.subject = static_cast<std::uint32_t>(facts_.instances.size()) + subject.value;
  return it->second = rules_.states.add(std::move(state));
}

bool Maker::restarts_with_it(ResourceIndex resource) const {
  const auto all = meta_attributes(facts_, resource);
  return std::any_of(all.begin(), all.end(),
                     [](const Attribute& a) { return a.name == "restart-type" && a.value == "restart"; });
}

// ---- instances

std::uint32_t Maker::copies_of(ResourceIndex resource) const {
  const Resource& row = facts_.resources[resource];
  if (row.kind == ResourceKind::primitive) return row.instances.count;
  std::uint32_t most = 0;
  for (const ResourceIndex child : row.children) most = std::max(most, copies_of(child));
  return most;
}

/// Adds the states of one instance to `to`.
///
/// A bundle replica is located where its container is. Its dependents wait for the bundled primitive if there is one.
/// If the bundle is itself the dependent, the container waits. Only the bundled primitive has a promoted state.
void Maker::collect(ResourceIndex resource, std::uint32_t copy, bool promotion, bool as_first, Copy& to) const {
  const Resource& row = facts_.resources[resource];
  if (row.kind == ResourceKind::primitive) {
    if (copy >= row.instances.count) return;
    const InstanceIndex i = row.instances[copy];
    to.leaves.push_back(promotion ? promoted_state(i) : running_state(i));
    const Place& place = places_.places[i];
    if (!to.now) to.now = place.now;
    if (!to.wanted) to.wanted = place.wanted;
    return;
  }
  if (row.kind != ResourceKind::bundle) {
    for (const ResourceIndex child : row.children) collect(child, copy, promotion, as_first, to);
    return;
  }
  std::optional<ResourceIndex> parts[5];  // Indexed by Part.
  for (const ResourceIndex child : row.children) parts[static_cast<std::size_t>(facts_.resources[child].part)] = child;
  const auto& [none, content, address, container, connection] = parts;
  if (container) {
    Copy host;
    collect(*container, copy, false, as_first, host);
    to.now = host.now;
    to.wanted = host.wanted;
    if (!promotion && (!as_first || !content)) to.leaves = host.leaves;
  }
  if (content && (promotion || as_first)) collect(*content, copy, promotion, as_first, to);
}

std::vector<Copy> Maker::copies(ResourceIndex resource, bool promotion, bool as_first) const {
  std::vector<Copy> all(copies_of(resource));
  for (std::uint32_t k = 0; k < all.size(); ++k) collect(resource, k, promotion, as_first, all[k]);
  std::erase_if(all, [](const Copy& copy) { return copy.leaves.empty(); });
  return all;
}

/// Returns the state of a resource as a whole. A group needs all its members. A clone needs one instance, or clone-min
/// instances if that is set. The promoted role needs one instance.
StateIndex Maker::whole(ResourceIndex resource, bool promotion, const std::vector<Copy>& all) {
  std::vector<StateIndex> each;
  each.reserve(all.size());
  for (const Copy& copy : all) each.push_back(many(copy.leaves, copy.leaves.size(), resource));
  if (each.empty()) return never(resource);
  const std::size_t least = promotion ? 1 : std::max<std::size_t>(facts_.resources[resource].copies.min, 1);
  return many(std::move(each), least, resource);
}

// ---- dependencies

/// Makes each group member depend on the previous one, separately for each instance of a cloned group.
/// In a promotable group, the promoted roles depend on each other in the same way.
void Maker::tie_groups() {
  for (const ResourceIndex r : facts_.resources.indexes()) {
    const Resource& group = facts_.resources[r];
    if (group.kind != ResourceKind::group || !group.ordered) continue;
    std::optional<ResourceIndex> before;
    for (const ResourceIndex member : group.children) {
      if (before)
        for (std::uint32_t k = 0;
             k < facts_.resources[member].instances.count && k < facts_.resources[*before].instances.count; ++k) {
          const InstanceIndex a = facts_.resources[*before].instances[k], b = facts_.resources[member].instances[k];
          lean(running_state(a), running_state(b));
          const bool leads = rules_.states[promoted_state(b)].now || rules_.states[promoted_state(b)].later;
          if (leads) lean(promoted_state(a), promoted_state(b));
        }
      before = member;
    }
  }
}

/// Makes the container of each replica depend on its IP address, and stops the bundled primitive before the container.
/// tie_nodes() orders the connection and the start of the bundled primitive.
void Maker::tie_replicas() {
  for (const ResourceIndex r : facts_.resources.indexes()) {
    const Resource& row = facts_.resources[r];
    if (row.kind != ResourceKind::bundle) continue;
    for (std::uint32_t k = 0; k < copies_of(r); ++k) {
      std::optional<InstanceIndex> parts[5];  // Indexed by Part.
      for (const ResourceIndex child : row.children)
        if (const Resource& c = facts_.resources[child]; k < c.instances.count)
          parts[static_cast<std::size_t>(c.part)] = c.instances[k];
      const auto& [none, content, address, container, connection] = parts;
      if (address && container) lean(running_state(*address), running_state(*container));
      if (container && content) hang(running_state(*container), running_state(*content));
    }
  }
}

/// Makes resources on a remote, guest or bundle node depend on its connection, and the connection on its container.
///
/// A restart of the connection alone does not restart the resources. A stop of the container stops them.
void Maker::tie_nodes() {
  for (const NodeIndex n : facts_.nodes.indexes()) {
    const Node& node = facts_.nodes[n];
    if (node.connection && node.container) lean(running_state(*node.container), running_state(*node.connection));
  }
  for (const InstanceIndex i : facts_.instances.indexes()) {
    const Place& place = places_.places[i];
    if (place.wanted)
      if (const auto& connection = facts_.nodes[*place.wanted].connection)
        rule(RuleKind::needs, running_state(*connection), Turn::begins, running_state(i), Turn::begins);
    const std::string_view container = facts_.resources[facts_.instances[i].resource].options.container;
    if (const auto around = container.empty() ? std::nullopt : find_resource(facts_, container))
      if (!facts_.resources[*around].instances.empty())
        lean(running_state(facts_.resources[*around].instances[0]), running_state(i));
    for (const RecordIndex r : facts_.instances[i].active) {
      const Node& node = facts_.nodes[facts_.records[r].node];
      // If the guest is fenced by stopping its container, the resource stops with it and needs no order.
      if (node.container && node.connection && needs_[*node.connection].lost) continue;
      // The resource stops before the connection does. If the node is unreachable, the connection waits for that only
      // if it is a remote connection that will be started again.
      const bool ends_there = node.online && !places_.fates[facts_.records[r].node].fence;
      if (node.connection && (ends_there || (!node.container && places_.places[*node.connection].wanted)))
        rule(RuleKind::before, running_state(i), Turn::ends, running_state(*node.connection), Turn::ends);
      if (node.container) hang(running_state(*node.container), running_state(i));
    }
  }
}

/// Prevents a mandatory dependent from running while its primary cannot run. Placement has handled the nodes, but the
/// primary's start can still be blocked. A colocation implies no order.
void Maker::tie_colocations() {
  for (const Colocation& c : facts_.colocations) {
    if (!c.score.is_plus_infinity()) continue;
    const bool leads = c.leader_role == Role::promoted;
    const StateIndex first = whole(c.leader, leads, copies(c.leader, leads, true));
    for (const Copy& copy : copies(c.follower, c.follower_role == Role::promoted, false))
      for (const StateIndex leaf : copy.leaves)
        if (rules_.states[leaf].later) rule(RuleKind::needs, first, Turn::ends, leaf, Turn::begins);
  }
}

void Maker::tie_orders() {
  for (const Order& order : facts_.orders) {
    for (std::size_t s = 0; s < order.sets.size(); ++s) {
      const OrderSet& set = order.sets[s];
      if (set.sequential)
        for (std::size_t m = 1; m < set.members.size(); ++m)
          tie(order, set.members[m - 1], set.task, set.members[m], set.task);
      if (s > 0) tie_sets(order, order.sets[s - 1], set);
    }
  }
  // Interleaving orders instances only node by node. A resource that starts after an interleaved clone as a whole
  // therefore also gets an optional order after each clone that precedes it, directly or through a chain.
  if (!chained_.empty())
    for (const auto& [clone, leaf] : behind_) {
      std::vector<ResourceIndex> chain{clone};
      for (std::size_t at = 0; at < chain.size(); ++at) {
        const auto [begin, end] = chained_.equal_range(chain[at]);
        for (auto next = begin; next != end; ++next)
          if (std::find(chain.begin(), chain.end(), next->second) == chain.end()) {
            chain.push_back(next->second);
            order(whole(next->second, false, copies(next->second, false, true)), leaf, false, true);
          }
      }
    }
}

/// Adds the rules between two consecutive sets of an order constraint.
void Maker::tie_sets(const Order& order, const OrderSet& first, const OrderSet& then) {
  if (first.members.empty() || then.members.empty()) return;
  const bool leads = first.task == AgentTask::promote;
  std::vector<StateIndex> each;
  each.reserve(first.members.size());
  for (const ResourceIndex a : first.members) each.push_back(whole(a, leads, copies(a, leads, true)));
  const StateIndex any = many(std::move(each), 1, first.members.front());
  const auto begins = [](AgentTask task) { return task == AgentTask::start || task == AgentTask::promote; };
  const bool several = first.members.size() + then.members.size() > 2 && begins(first.task) && begins(then.task);
  const bool reverse = order.symmetrical && order.kind != OrderKind::serialize;
  for (const ResourceIndex b : then.members)
    for (const Copy& copy : copies(b, then.task == AgentTask::promote, false))
      for (const StateIndex leaf : copy.leaves) {
        // The whole first set precedes the whole next set. The chain through sequential members is not enough, because
        // it breaks at a member that has no action.
        if (several) this->order(any, leaf, reverse, order.kind != OrderKind::mandatory);
        if (first.require_all || order.kind != OrderKind::mandatory) continue;
        if (then.sequential && b != then.members.front()) continue;
        // With require-all=false, one active member is enough. The next set waits for all members that are starting,
        // and stops only if no member keeps running.
        rule(RuleKind::needs, any, Turn::begins, leaf, Turn::begins);
        if (order.symmetrical) hang(any, leaf);
      }
  if (!first.require_all) return;
  // A sequential set is linked through its last or first member. Any other set is linked through all its members.
  std::vector<ResourceIndex> last = first.members, next = then.members;
  if (first.sequential) last = {first.members.back()};
  if (then.sequential) next = {then.members.front()};
  for (const ResourceIndex a : last)
    for (const ResourceIndex b : next) tie(order, a, first.task, b, then.task);
}

/// Adds the rules for "action `does` of `first`, then action `follows` of `then`". The resources can be of any kind.
///
/// tie_other() handles orders with a stop or demote. For starts and promotions, there are four cases:
///
/// - Serialize: the actions are only ordered.
/// - Interleaved clones: each instance depends on the instance of `first` on its own node. The `interleave` setting of
///   `then` decides.
/// - Optional: the actions are ordered if both happen.
/// - Mandatory: `then` needs `first` as a whole. If the order is symmetrical, `then` also stops and restarts with it.
void Maker::tie(const Order& constraint, ResourceIndex first, AgentTask does, ResourceIndex then, AgentTask follows) {
  const bool leads = does == AgentTask::promote || does == AgentTask::demote;
  const bool led = follows == AgentTask::promote || follows == AgentTask::demote;
  const Turn turn = does == AgentTask::stop || does == AgentTask::demote ? Turn::ends : Turn::begins;
  const Turn reply = follows == AgentTask::stop || follows == AgentTask::demote ? Turn::ends : Turn::begins;
  const std::vector<Copy> from = copies(first, leads, true), to = copies(then, led, false);
  if (from.empty() || to.empty()) return;
  if (turn != Turn::begins || reply != Turn::begins)
    return tie_other(constraint, from, turn, to, reply, restarts_with_it(then));
  const bool mandatory = constraint.kind == OrderKind::mandatory, serial = constraint.kind == OrderKind::serialize;
  const bool reverse = constraint.symmetrical;
  const auto copied = [&](ResourceIndex r) { return copied_by(facts_, r).has_value(); };
  const bool enough = facts_.resources[first].copies.min > 0;  // With clone-min, only the number of instances matters.
  const bool by_node =
      copied(first) && copied(then) && !enough && facts_.resources[*copied_by(facts_, then)].copies.interleave;
  const bool shared = facts_.resources[first].copies.node_max > 1;
  const bool clings = !mandatory && !serial && restarts_with_it(then);
  const StateIndex all = whole(first, leads, from);
  const bool is_new_bundle = facts_.resources[first].kind == ResourceKind::bundle && !rules_.states[all].now;
  if (by_node && mandatory) chained_.emplace(then, first);
  for (const Copy& copy : to) {
    std::optional<StateIndex> here, there;  // The instance of `first` on the current and on the assigned node.
    if (copied(first))
      for (const Copy& other : from) {
        const auto state = [&] { return many(other.leaves, other.leaves.size(), first); };
        if (copy.now && other.now == copy.now) here = state();
        if (copy.wanted && other.wanted == copy.wanted) there = state();
      }
    const bool stays = copy.now && (copy.now == copy.wanted || (by_node && !here && !there));
    if (stays && !here) here = there || !by_node ? there : never(first);  // An interleaved instance needs a peer.
    // An interleaved bundle replica without a peer on its assigned node depends on `first` as a whole instead.
    const bool beside = by_node && (there || !copy.wanted || facts_.resources[then].kind != ResourceKind::bundle);
    // The dependent stops before the instance on its current node does. If it stays on that node, it also restarts
    // whenever that instance stops or starts.
    const auto follow = [&](StateIndex leaf) {
      rule(RuleKind::before, leaf, Turn::ends, *here, Turn::ends);
      if (!stays) return;
      rule(RuleKind::entails, *here, Turn::ends, leaf, Turn::ends);
      rule(RuleKind::entails, *here, Turn::begins, leaf, Turn::ends);
      rule(RuleKind::before, *here, Turn::ends, leaf, Turn::begins);
    };
    for (const StateIndex leaf : copy.leaves) {
      if (serial) {
        order(all, leaf, false, true);
      } else if (beside) {
        if (mandatory && copy.wanted)
          rule(RuleKind::needs, there ? *there : never(first), Turn::begins, leaf, Turn::begins);
        // If several instances can share a node, none of them is the peer, so the dependent waits for all of them.
        if (!mandatory && there) order(shared ? all : *there, leaf, false, true);
        if (!here || !reverse) continue;
        if (mandatory)
          follow(leaf);
        else
          rule(RuleKind::before, leaf, Turn::ends, *here, Turn::ends, true);
      } else if (!mandatory) {
        order(all, leaf, reverse, true);
        if (clings) rule(RuleKind::entails, all, Turn::begins, leaf, Turn::ends);
      } else {
        rule(RuleKind::needs, all, Turn::begins, leaf, Turn::begins);
        if (!copied(then)) behind_.emplace_back(first, leaf);
        if (!reverse) continue;
        hang(all, leaf);
        // With clone-min, a starting instance restarts nothing. Otherwise an uncloned dependent of a clone restarts
        // only with the instance on its own node. A dependent that is a non-interleaved clone restarts with any
        // instance.
        if (enough) continue;
        if (!copied(first) || copied(then) || is_new_bundle)
          rule(RuleKind::entails, all, Turn::begins, leaf, Turn::ends);
        else if (here)
          follow(leaf);
      }
    }
  }
}

/// Adds the rules for an order in which at least one action is a stop or demote. The actions are ordered if both are in
/// the plan. A symmetrical order also orders the opposite actions in reverse. Such orders can contradict each other, so
/// they are weak.
void Maker::tie_other(const Order& constraint, const std::vector<Copy>& first, Turn turn, const std::vector<Copy>& then,
                      Turn reply, bool clings) {
  const auto opposite = [](Turn t) { return t == Turn::begins ? Turn::ends : Turn::begins; };
  for (const Copy& a : first)
    for (const Copy& b : then)
      for (const StateIndex x : a.leaves)
        for (const StateIndex y : b.leaves) {
          if (x == y) continue;
          rule(RuleKind::before, x, turn, y, reply, true);
          if (clings && constraint.kind == OrderKind::optional && reply == Turn::ends)
            rule(RuleKind::entails, x, turn, y, reply);
          // With a mandatory "stop A, then stop B", B cannot stop while A cannot.
          if (constraint.kind == OrderKind::mandatory && turn == Turn::ends && reply == Turn::ends)
            rule(RuleKind::needs, x, turn, y, reply);
          if (constraint.symmetrical) rule(RuleKind::before, y, opposite(reply), x, opposite(turn), true);
        }
}

Rules Maker::run() {
  add_states();
  tie_groups();
  tie_replicas();
  tie_nodes();
  tie_orders();
  tie_colocations();
  return std::move(rules_);
}

}  // namespace

Rules make_rules(const Facts& facts, const Places& places, const Needs& needs) {
  return Maker(facts, places, needs).run();
}

}  // namespace relevo::scheduler

// Blocks the starts and promotions that would exceed a clone limit or a node's capacity, or break a mandatory
// colocation, given the instances that stay in place. Repeats settle() until nothing more is blocked.
#include "resmgr/scheduler/limits.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "resmgr/scheduler/attribute_sets.hpp"
#include "resmgr/scheduler/steps_past.hpp"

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
  LimitCheck(const Facts& facts, const Places& places, const Needs& needs, const Table<StateIndex, Course>& courses,
             Rules& rules)
      : facts_(facts),
        places_(places),
        needs_(needs),
        courses_(courses),
        rules_(rules),
        active_(facts.resources.size()),
        promoted_(facts.resources.size()),
        on_node_(facts.nodes.size()),
        colocations_(facts.resources.size()) {}

  /// Returns true if it changed a state, so that the rules have to be settled again.
  bool run() {
    for (const Colocation& colocation : facts_.colocations) {
      if (!colocation.score.is_minus_infinity() && !colocation.score.is_plus_infinity()) continue;
      colocations_[colocation.follower].push_back(&colocation);
      colocations_[colocation.leader].push_back(&colocation);
    }
    for (const InstanceIndex i : facts_.instances.indexes()) add_remaining(i);
    // A dependent can be admitted before its primary, so positive colocations are checked in a second loop.
    std::vector<std::pair<Occupant, Role>> admitted;
    for (const InstanceIndex i : facts_.instances.indexes())
      for (const Role role : {Role::started, Role::promoted})
        if (const auto arrival = arrival_of(i, role); arrival && admit(*arrival, role))
          admitted.emplace_back(*arrival, role);
    for (const auto& [arrival, role] : admitted)
      if (const auto primary = missing_primary(arrival, role))
        // In Plan::resources, the resources follow the instances.
        block(arrival.instance, role, Why::together_with,
              static_cast<std::uint32_t>(facts_.instances.size()) + primary->value);
    repeat_awaited_operations();
    keep_required_instances();
    break_migration_loops();
    return changed_;
  }

 private:
  [[nodiscard]] ResourceIndex primitive_of(InstanceIndex i) const { return facts_.instances[i].resource; }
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
    const Course& run = courses_[running_state(i)];
    if (run.ends || run.moves) return;
    for (const RecordIndex r : facts_.instances[i].active) {
      const Record& record = facts_.records[r];
      if (const auto target = pending_migration_target(facts_, record); target && !places_.fates[*target].fence)
        add({i, *target}, Role::started);
      const bool is_extra = needs_[i].extra && record.node != places_.places[i].wanted;
      if (places_.fates[record.node].fence || is_extra) continue;
      add({i, record.node}, Role::started);
      const bool is_demoted = record.role == Role::promoted && courses_[promoted_state(i)].ends;
      if (record.may_be_promoted() && !is_demoted) add({i, record.node}, Role::promoted);
    }
  }

  /// Returns where the instance enters the role in this plan. Repeating a pending operation does not count.
  [[nodiscard]] std::optional<Occupant> arrival_of(InstanceIndex i, Role role) const {
    const Course& course = courses_[role == Role::promoted ? promoted_state(i) : running_state(i)];
    if (!course.begins && !course.moves) return std::nullopt;
    const NodeIndex node = *places_.places[i].wanted;
    const Occupants& present = occupants(primitive_of(i), role);
    const auto is_same = [&](const Occupant& other) { return other.instance == i && other.node == node; };
    if (std::any_of(present.begin(), present.end(), is_same)) return std::nullopt;
    return Occupant{i, node};
  }

  /// Counts the arrival if no limit prevents it, and blocks it otherwise. Returns true if it was admitted.
  bool admit(Occupant arrival, Role role) {
    std::optional<InstanceIndex> obstacle = fills_clone(arrival, role);
    if (!obstacle && role == Role::started) obstacle = fills_node(arrival);
    if (!obstacle) obstacle = is_anti_colocated(arrival, role);
    if (obstacle)
      block(arrival.instance, role, Why::cannot_stop, obstacle->value);
    else
      add(arrival, role);
    return !obstacle;
  }

  /// Prevents the instance from entering the role. `subject` is the index in Plan::resources that the reason names.
  void block(InstanceIndex i, Role role, Why why, std::uint32_t subject) {
    State& state = rules_.states[role == Role::promoted ? promoted_state(i) : running_state(i)];
    changed_ |= !state.barred;
    state.barred = true;
    state.because = {why, Task::start, subject, no_entry};
  }

  /// Returns true if the instance is in a place or role that placement did not choose for it.
  [[nodiscard]] bool is_stranded(InstanceIndex i) const {
    const Place& place = places_.places[i];
    const Course& run = courses_[running_state(i)];
    return place.is_held() || courses_[promoted_state(i)].stuck || run.stuck ||
           (!run.begins && !run.moves && place.now != place.wanted);
  }

  /// Chooses the instance to name as the reason for a blocked action.
  [[nodiscard]] InstanceIndex culprit(const std::vector<InstanceIndex>& instances, InstanceIndex otherwise) const {
    const auto found =
        std::find_if(instances.begin(), instances.end(), [&](InstanceIndex i) { return is_stranded(i); });
    return found != instances.end() ? *found : instances.empty() ? otherwise : instances.front();
  }

  /// Checks clone-max and clone-node-max, or promoted-max and promoted-node-max. Like the following checks, it returns
  /// an instance that is in the way, or nothing if the arrival is allowed.
  [[nodiscard]] std::optional<InstanceIndex> fills_clone(Occupant arrival, Role role) const {
    const ResourceIndex primitive = primitive_of(arrival.instance);
    const Resource& resource = facts_.resources[primitive];
    if (!copied_by(facts_, primitive) || resource.part == Part::connection) return std::nullopt;
    std::vector<InstanceIndex> everywhere, here;
    for (const Occupant& other : occupants(primitive, role)) {
      everywhere.push_back(other.instance);
      if (other.node == arrival.node) here.push_back(other.instance);
    }
    const bool promotes = role == Role::promoted;
    if (here.size() >= (promotes ? resource.copies.promoted_node_max : resource.copies.node_max))
      return culprit(here, arrival.instance);
    if (everywhere.size() >= (promotes ? resource.copies.promoted_max : resource.copies.max))
      return culprit(everywhere, arrival.instance);
    return std::nullopt;
  }

  /// Checks each capacity that the arriving resource uses.
  [[nodiscard]] std::optional<InstanceIndex> fills_node(Occupant arrival) const {
    if (facts_.options.strategy == Strategy::plain) return std::nullopt;
    const auto amount = [](const std::vector<std::pair<std::string_view, int>>& amounts, std::string_view name) {
      const auto found = std::find_if(amounts.begin(), amounts.end(), [&](const auto& a) { return a.first == name; });
      return std::int64_t{found == amounts.end() ? 0 : found->second};
    };
    for (const auto& [name, needed] : facts_.resources[primitive_of(arrival.instance)].utilization) {
      if (needed <= 0) continue;
      std::int64_t free = amount(facts_.nodes[arrival.node].capacity, name);
      std::vector<InstanceIndex> users;
      for (const InstanceIndex other : on_node_[arrival.node])
        if (const auto used = amount(facts_.resources[primitive_of(other)].utilization, name); used != 0) {
          free -= used;
          users.push_back(other);
        }
      if (needed > free) return culprit(users, arrival.instance);
    }
    return std::nullopt;
  }

  /// Returns true if the nodes are the same, or have the same value of the colocation's `node-attribute`.
  [[nodiscard]] bool is_same_place(NodeIndex a, NodeIndex b, const Colocation& colocation) const {
    const auto site = [&](NodeIndex n) {
      return value_of(facts_.nodes[n].attributes, colocation.node_attribute).value_or("");
    };
    return colocation.node_attribute.empty() ? a == b : site(a) == site(b);
  }

  /// Returns an instance of the resource that has the role on the node, as the colocation compares nodes.
  [[nodiscard]] std::optional<InstanceIndex> find_at(ResourceIndex resource, Role role, NodeIndex node,
                                                     const Colocation& colocation) const {
    for (const ResourceIndex primitive : primitives_of(facts_, resource)) {
      // The connection of a bundle may run on any node. A colocation refers to the container.
      if (primitive != resource && facts_.resources[primitive].part == Part::connection) continue;
      for (const Occupant& other : occupants(primitive, role))
        if (is_same_place(other.node, node, colocation)) return other.instance;
    }
    return std::nullopt;
  }

  /// Checks mandatory anti-colocations in both directions.
  [[nodiscard]] std::optional<InstanceIndex> is_anti_colocated(Occupant arrival, Role role) const {
    if (facts_.resources[primitive_of(arrival.instance)].part == Part::connection) return std::nullopt;
    for (std::optional at = primitive_of(arrival.instance); at; at = facts_.resources[*at].parent)
      for (const Colocation* c : colocations_[*at]) {
        const bool follows = c->follower == *at;
        const Role own_role = follows ? c->follower_role : c->leader_role;
        const Role other_role = follows ? c->leader_role : c->follower_role;
        if (!c->score.is_minus_infinity() || own_role != role || other_role == Role::unpromoted) continue;
        const auto other = find_at(follows ? c->leader : c->follower, other_role, arrival.node, *c);
        if (other && other != arrival.instance) return other;
      }
    return std::nullopt;
  }

  /// Returns a resource that the arriving one must be colocated with, and that will not be on the node.
  [[nodiscard]] std::optional<ResourceIndex> missing_primary(Occupant arrival, Role role) const {
    const auto is_bundled = [&](ResourceIndex r) {
      return facts_.resources[top_of(facts_, r)].kind == ResourceKind::bundle;
    };
    const ResourceIndex primitive = primitive_of(arrival.instance);
    if (is_bundled(primitive)) return std::nullopt;
    // A group member needs the previous member. The children of a group have consecutive indexes.
    if (const auto parent = facts_.resources[primitive].parent; parent && role == Role::started) {
      const Resource& group = facts_.resources[*parent];
      const ResourceIndex previous(primitive.value - 1);
      if (group.kind == ResourceKind::group && group.collocated && group.children.contains(previous) &&
          !find_at(previous, role, arrival.node, Colocation{}))
        return previous;
    }
    for (std::optional at = primitive; at; at = facts_.resources[*at].parent)
      for (const Colocation* c : colocations_[*at]) {
        if (c->follower != *at || !c->score.is_plus_infinity() || c->follower_role != role || is_bundled(c->leader))
          continue;
        if (!find_at(c->leader, c->leader_role, arrival.node, *c)) return c->leader;
      }
    return std::nullopt;
  }

  /// No action may build on an instance whose promotion or stop is pending. The promotion is repeated, or the
  /// instance is restarted, so that the action has something to wait for.
  void repeat_awaited_operations() {
    const auto is_pending = [](const Record& r) {
      return r.pending == AgentTask::promote || r.pending == AgentTask::stop;
    };
    if (std::none_of(facts_.records.begin(), facts_.records.end(), is_pending)) return;
    std::vector<StateIndex> awaited;
    for (const Rule& rule : rules_.rules)
      if (rule.kind == RuleKind::needs && rule.first.turn == Turn::begins && courses_[rule.then.state].begins)
        awaited.push_back(rule.first.state);
    while (!awaited.empty()) {
      const StateIndex index = awaited.back();
      awaited.pop_back();
      State& state = rules_.states[index];
      awaited.insert(awaited.end(), state.members.begin(), state.members.end());
      if (!state.members.empty() || !state.now || courses_[index].ends) continue;
      const InstanceIndex i(state.subject);
      for (const RecordIndex r : facts_.instances[i].active) {
        const AgentTask pending = facts_.records[r].pending;
        if (pending == AgentTask::promote && index == promoted_state(i)) changed_ |= !std::exchange(state.again, true);
        if (pending == AgentTask::stop)
          changed_ |= std::exchange(rules_.states[running_state(i)].renewal, Renewal::needed) != Renewal::needed;
      }
    }
  }

  /// A dependent that cannot be stopped keeps as many instances of a clone running as it needs. Without quorum,
  /// no-quorum-policy takes precedence.
  void keep_required_instances() {
    if (!facts_.quorum && facts_.options.no_quorum != QuorumPolicy::ignore) return;
    for (const StateIndex index : rules_.states.indexes()) {
      const State& whole = rules_.states[index];
      if (whole.enough == 0 || !courses_[index].stuck) continue;
      std::vector<StateIndex> running = whole.members;
      std::erase_if(running, [&](StateIndex member) { return !rules_.states[member].now; });
      // Keep the members that stay anyway before any that would otherwise stop.
      std::stable_partition(running.begin(), running.end(), [&](StateIndex member) { return !courses_[member].ends; });
      running.resize(std::min<std::size_t>(running.size(), whole.enough));
      for (const StateIndex member : running) changed_ |= !std::exchange(rules_.states[member].fixed, true);
    }
  }

  /// Returns the live migrations that must leave a node before the instance may migrate there.
  [[nodiscard]] std::vector<InstanceIndex> migrations_in_the_way(InstanceIndex i) const {
    std::vector<InstanceIndex> found;
    for (std::optional at = primitive_of(i); at; at = facts_.resources[*at].parent)
      for (const Colocation* c : colocations_[*at]) {
        if (!c->score.is_minus_infinity()) continue;
        for (const ResourceIndex primitive : primitives_of(facts_, c->follower == *at ? c->leader : c->follower))
          for (const InstanceIndex other : facts_.resources[primitive].instances)
            if (courses_[running_state(other)].moves && rules_.states[running_state(other)].live &&
                is_same_place(*places_.places[other].now, *places_.places[i].wanted, *c))
              found.push_back(other);
      }
    return found;
  }

  /// Anti-colocated resources cannot exchange their nodes by live migration, because each waits for the other to
  /// leave. One resource of each such loop is stopped and started instead.
  void break_migration_loops() {
    for (const InstanceIndex i : facts_.instances.indexes()) {
      if (!courses_[running_state(i)].moves) continue;
      std::set<InstanceIndex> awaited;
      for (std::vector<InstanceIndex> todo{i}; !todo.empty();) {
        const InstanceIndex at = todo.back();
        todo.pop_back();
        for (const InstanceIndex other : migrations_in_the_way(at))
          if (other != at && awaited.insert(other).second) todo.push_back(other);
      }
      if (awaited.contains(i)) changed_ |= std::exchange(rules_.states[running_state(i)].live, false);
    }
  }

  const Facts& facts_;
  const Places& places_;
  const Needs& needs_;
  const Table<StateIndex, Course>& courses_;
  Rules& rules_;
  Table<ResourceIndex, Occupants> active_, promoted_;  ///< By primitive: what remains or has been admitted.
  Table<NodeIndex, std::vector<InstanceIndex>> on_node_;
  Table<ResourceIndex, std::vector<const Colocation*>> colocations_;  ///< By resource: its mandatory colocations.
  bool changed_ = false;
};

}  // namespace

Table<StateIndex, Course> settle_within_limits(const Facts& facts, const Places& places, const Needs& needs,
                                               Rules& rules) {
  // A blocked move leaves its resource on the old node, which can block further actions. Each pass sets at least one
  // more flag and none is ever cleared, so the loop ends. Nearly all plans need one pass.
  for (;;) {
    Table<StateIndex, Course> courses = settle(rules);
    if (!LimitCheck(facts, places, needs, courses, rules).run()) return courses;
  }
}

}  // namespace relevo::scheduler

// Computes the base scores from location constraints, node health, stickiness, failures, shutdown locks and tickets.
#include "resmgr/scheduler/wishes.hpp"

#include <algorithm>
#include <map>
#include <tuple>

#include "resmgr/scheduler/steps_past.hpp"

namespace relevo::scheduler {
namespace {

constexpr Score ban(-Score::infinity);

/// Builds the base scores. Each `add_*` method handles one source of scores.
class Wishing {
 public:
  explicit Wishing(const Facts& facts) : facts_(facts) {}

  Wishes find() {
    const auto nodes = facts_.nodes.size();
    result_.lines = Table<ResourceIndex, Line>(facts_.resources.size(), Line(nodes));
    result_.promotion = Table<ResourceIndex, Line>(facts_.resources.size());
    result_.of_copies = Table<InstanceIndex, std::vector<NodeScore>>(facts_.instances.size());
    add_locations();
    for (const auto r : facts_.resources.indexes()) {
      // Health is added at the top level, so that it counts once for a whole group or clone.
      if (!facts_.resources[r].parent) add_health(r);
      if (facts_.resources[r].kind != ResourceKind::primitive || facts_.resources[r].orphan) continue;
      add_kind_of_node(r);
      add_past(r);
    }
    add_fail_counts();
    add_tickets();
    return std::move(result_);
  }

 private:
  [[nodiscard]] Range<NodeIndex> nodes() const { return facts_.nodes.indexes(); }
  void add(ResourceIndex resource, NodeIndex node, ScoreCause because, Score score, std::uint32_t cause = 0) {
    if (score.value == 0) return;
    result_.lines[resource][node.value].add(score);
    result_.contributions.push_back(
        {resource, node, Question::place, because, score, std::nullopt, std::nullopt, cause});
  }
  /// Adds a score that results from the state of one instance. Anonymous instances are interchangeable, so their bans
  /// apply to the whole resource. Stickiness always belongs to the single instance.
  void add_of(InstanceIndex instance, NodeIndex node, ScoreCause because, Score score) {
    const auto& row = facts_.instances[instance];
    const bool own = facts_.resources[row.resource].copies.unique ||
                     (because == ScoreCause::stickiness && copied_by(facts_, row.resource));
    if (!own) return add(row.resource, node, because, score);
    if (score.value == 0) return;
    result_.of_copies[instance].push_back({node, score});
    result_.contributions.push_back({row.resource, node, Question::place, because, score, row.copy, std::nullopt, 0});
  }
  void add_locations();
  void open_nodes(const std::vector<std::vector<bool>>& opened, const std::vector<std::vector<bool>>& exclusive);
  void add_health(ResourceIndex top);
  void add_kind_of_node(ResourceIndex primitive);
  void add_past(ResourceIndex primitive);
  void add_stickiness(InstanceIndex instance);
  void add_fail_counts();
  [[nodiscard]] bool is_ignored(const FailCount& count) const;
  void add_tickets();
  /// Returns, by node, whether any instance in the resource is active there.
  [[nodiscard]] std::vector<bool> where(ResourceIndex resource) const;

  const Facts& facts_;
  Wishes result_;
};

void Wishing::add_locations() {
  const auto count = facts_.resources.size();
  std::vector<std::vector<bool>> opened(count), exclusive(count);
  const auto mark = [&](std::vector<std::vector<bool>>& of, ResourceIndex resource, NodeIndex node) {
    if (of[resource.value].empty()) of[resource.value].resize(facts_.nodes.size());
    of[resource.value][node.value] = true;
  };
  for (const auto l : facts_.locations.indexes()) {
    const auto& location = facts_.locations[l];
    for (const auto& [node, score] : location.scores) {
      // A constraint for the promoted role affects only promotion. It does not enable a node in an opt-in cluster.
      if (location.role == Role::promoted) {
        auto& line = result_.promotion[location.resource];
        if (line.empty()) line.resize(facts_.nodes.size());
        line[node.value].add(score);
        if (score.value != 0)
          result_.contributions.push_back({location.resource, node, Question::promotion, ScoreCause::location, score,
                                           std::nullopt, std::nullopt, l.value});
        continue;
      }
      if (location.role == Role::stopped) continue;
      add(location.resource, node, ScoreCause::location, score, l.value);
      mark(opened, location.resource, node);
      if (location.discovery == Discovery::exclusive) mark(exclusive, location.resource, node);
    }
  }
  open_nodes(opened, exclusive);
}

/// Bans the nodes that no constraint enables.
///
/// With resource-discovery=exclusive, a resource may run only on the nodes of its exclusive constraints. In an opt-in
/// cluster (symmetric-cluster=false), a primitive may run only on nodes that a constraint names for it or for a parent.
/// Implicit connections and bundled primitives are exempt from opt-in, because they follow their container.
void Wishing::open_nodes(const std::vector<std::vector<bool>>& opened,
                         const std::vector<std::vector<bool>>& exclusive) {
  for (const auto r : facts_.resources.indexes()) {
    const auto& resource = facts_.resources[r];
    if (!exclusive[r.value].empty())
      for (const auto n : nodes())
        if (!exclusive[r.value][n.value]) add(r, n, ScoreCause::not_discovered, ban);
    if (facts_.options.symmetric || resource.kind != ResourceKind::primitive || resource.orphan ||
        resource.part == Part::content || resource.part == Part::connection)
      continue;
    for (const auto n : nodes()) {
      bool open = false;
      for (std::optional at = r; at && !open; at = facts_.resources[*at].parent)
        open = !opened[at->value].empty() && opened[at->value][n.value];
      if (!open) add(r, n, ScoreCause::not_opened, ban);
    }
  }
}

void Wishing::add_health(ResourceIndex top) {
  if (facts_.options.health == Health::none || facts_.resources[top].options.allow_unhealthy) return;
  for (const auto n : nodes()) add(top, n, ScoreCause::health, facts_.nodes[n].health);
}

/// Bans the nodes of an unsuitable kind. In a symmetric cluster, also adds the `score` of each node element.
void Wishing::add_kind_of_node(ResourceIndex primitive) {
  for (const auto n : nodes()) {
    if (!suits(facts_, primitive, n)) add(primitive, n, ScoreCause::kind_of_node, ban);
    if (facts_.options.symmetric) add(primitive, n, ScoreCause::base_score, facts_.nodes[n].base_score);
  }
}

/// Adds resource-stickiness on the node where the instance is active. An instance that is active on several nodes gets
/// none. During a live migration, it counts on the target once migrate_from has succeeded.
void Wishing::add_stickiness(InstanceIndex instance) {
  const auto& row = facts_.instances[instance];
  const auto& resource = facts_.resources[row.resource];
  const auto& options = resource.options;
  // Stickiness defaults to 1 in clones and bundles. The other parts of a replica follow the container and need none.
  const bool is_drawn = resource.part == Part::none || resource.part == Part::container;
  const auto stickiness =
      is_drawn && copied_by(facts_, row.resource) && !options.stickiness_given ? Score(1) : options.stickiness;
  if (row.migration) {
    if (!row.migration->half_way) add_of(instance, row.migration->target, ScoreCause::stickiness, stickiness);
    return;
  }
  if (row.active.size() == 1)
    add_of(instance, facts_.records[row.active.front()].node, ScoreCause::stickiness, stickiness);
}

/// Adds the scores that come from the history: stickiness, shutdown locks and bans after failures.
void Wishing::add_past(ResourceIndex primitive) {
  const auto& resource = facts_.resources[primitive];
  for (const auto i : resource.instances) {
    add_stickiness(i);
    if (const auto lock = facts_.instances[i].lock)
      for (const auto n : nodes())
        if (n != *lock) add_of(i, n, ScoreCause::shutdown_lock, ban);
  }
  if (resource.instances.empty()) return;  // With clone-max=0, a history can exist without any instance.
  for (const auto r : resource.records) {
    const auto& record = facts_.records[r];
    const auto instance = record.instance.value_or(resource.instances[0]);
    if (record.cannot_run_here) add_of(instance, record.node, ScoreCause::cannot_run, ban);
    // on-fail=stop bans only the failed node for an anonymous clone, and all nodes for any other instance.
    const bool alike = copied_by(facts_, primitive) && !resource.copies.unique;
    if (record.stay_down && alike) add_of(instance, record.node, ScoreCause::failures, ban);
    if (record.cannot_run || (record.stay_down && !alike))
      for (const auto n : nodes()) add_of(instance, n, ScoreCause::cannot_run, ban);
  }
}

/// Bans a node once the fail counts of all operations of an instance there add up to migration-threshold.
/// The failures of a resource with the meta attribute `container` also count for that container.
void Wishing::add_fail_counts() {
  std::map<std::tuple<ResourceIndex, std::uint32_t, NodeIndex>, Sum> sums;
  for (const auto& c : facts_.fail_counts) {
    if (c.expired || is_ignored(c)) continue;
    sums[{c.resource, c.copy.value_or(0), c.node}].add(c.count);
    const auto& container = facts_.resources[c.resource].options.container;
    const auto outer = container.empty() ? std::nullopt : find_resource(facts_, container);
    if (outer && outer != c.resource) sums[{*outer, 0, c.node}].add(c.count);
  }
  for (const auto& [what, sum] : sums) {
    const auto& [resource, copy, node] = what;
    const auto& row = facts_.resources[resource];
    const auto threshold = row.options.migration_threshold;
    if (threshold != Score(0) && sum.score() >= threshold && sum.score() > Score(0) && copy < row.instances.count)
      add_of(row.instances[copy], node, ScoreCause::failures, ban);
  }
}

/// Returns true if a fail count does not count towards migration-threshold. That is the case with on-fail=ignore, and
/// if the agent or the parameters have changed since the failure.
bool Wishing::is_ignored(const FailCount& count) const {
  const auto& resource = facts_.resources[count.resource];
  for (const auto r : resource.records)
    if (const auto& record = facts_.records[r]; record.node == count.node && !resource.instances.empty())
      if (record.other_agent || (record.failure && !record.failed()) ||
          is_outdated(facts_, record.instance.value_or(resource.instances[0]), record, true))
        return true;
  return std::any_of(resource.operations.begin(), resource.operations.end(), [&](OperationIndex o) {
    const auto& op = facts_.operations[o];
    return op.name == count.operation && op.interval == count.interval && op.on_fail == OnFail::ignore;
  });
}

std::vector<bool> Wishing::where(ResourceIndex resource) const {
  std::vector<bool> found(facts_.nodes.size());
  for (const auto p : primitives_of(facts_, resource))
    for (const auto i : facts_.resources[p].instances)
      for (const auto r : facts_.instances[i].active) found[facts_.records[r].node.value] = true;
  return found;
}

/// Bans the resources whose ticket is not granted or is in standby.
void Wishing::add_tickets() {
  for (const auto t : facts_.ticket_needs.indexes()) {
    const auto& need = facts_.ticket_needs[t];
    const auto& ticket = facts_.tickets[need.ticket];
    if (ticket.granted && !ticket.standby) continue;
    // A constraint for the promoted role only prevents promotion (see Choosing::lacks_ticket()). The exception is an
    // explicit loss-policy=stop, which stops all instances.
    if (need.role == Role::promoted && !(need.loss_given && need.loss == LossPolicy::stop)) continue;
    // With loss-policy=freeze, the resource may stay where it is active. A ticket in standby stops it regardless.
    const auto stays = need.loss == LossPolicy::freeze && !ticket.granted ? where(need.resource)
                                                                          : std::vector<bool>(facts_.nodes.size());
    for (const auto n : nodes())
      if (!stays[n.value]) add(need.resource, n, ScoreCause::ticket, ban, t.value);
  }
}

}  // namespace

bool suits(const Facts& facts, ResourceIndex primitive, NodeIndex node) {
  const auto& resource = facts.resources[primitive];
  const auto kind = facts.nodes[node].kind;
  if (resource.part == Part::content) return kind == NodeKind::inside;
  if (kind == NodeKind::inside) return false;
  const bool makes_node =
      resource.part != Part::none || !resource.options.remote_node.empty() || resource.is_connection();
  if (resource.part == Part::container || resource.part == Part::address) return true;
  return kind == NodeKind::member || (!makes_node && !resource.is_fence_device());
}

Wishes find_wishes(const Facts& facts) { return Wishing(facts).find(); }

}  // namespace relevo::scheduler

// Computes the base scores from location constraints, node health, stickiness, failures, shutdown locks and tickets.
#include "resmgr/scheduler/scores/base_scores.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "common/base/text.hpp"
#include "resmgr/model/run_standing.hpp"
#include "resmgr/scheduler/input/history_queries.hpp"
#include "resmgr/scheduler/input/unfencing.hpp"
#include "resmgr/scheduler/scores/provider_scores.hpp"

namespace relevo::scheduler {
namespace {

constexpr Score ban(-Score::infinity);

/// Builds the base scores. Each `add_*` method handles one source of scores.
class BaseScoreBuilder {
 public:
  explicit BaseScoreBuilder(const ClusterState& cluster) : cluster_(cluster) {}

  BaseScores build() {
    const auto nodes = cluster_.nodes.size();
    result_.scores = Table<ResourceIndex, NodeScores>(cluster_.resources.size(), NodeScores(nodes));
    result_.promotion = Table<ResourceIndex, NodeScores>(cluster_.resources.size());
    result_.of_instances = Table<InstanceIndex, std::vector<NodeScore>>(cluster_.instances.size());
    add_locations();
    for (const auto r : cluster_.resources.indexes()) {
      // Health is added at the top level, so that it counts once for a whole group or clone.
      if (!cluster_.resources[r].parent) add_health(r);
      if (cluster_.resources[r].kind != ResourceKind::primitive || cluster_.resources[r].orphan) continue;
      add_node_kind(r);
      add_history_scores(r);
    }
    add_fail_counts();
    add_tickets();
    add_taken_addresses();
    for (const auto n : this->nodes())
      if (is_passed_over(cluster_, cluster_.nodes[n])) add_failed_unfencing(n);
    add_provider_scores();
    return std::move(result_);
  }

 private:
  [[nodiscard]] Range<NodeIndex> nodes() const { return cluster_.nodes.indexes(); }
  void add(ResourceIndex resource, NodeIndex node, ScoreCause because, Score score, std::uint32_t cause = 0) {
    if (score.value == 0) return;
    result_.scores[resource][node.value].add(score);
    result_.contributions.push_back(
        {resource, node, ScoreKind::allocation, because, score, std::nullopt, std::nullopt, cause});
  }
  /// Adds a score that results from the state of one instance. Anonymous instances are interchangeable, so their bans
  /// apply to the whole resource. Stickiness always belongs to the single instance.
  void add_for_instance(InstanceIndex instance, NodeIndex node, ScoreCause because, Score score) {
    const auto& row = cluster_.instances[instance];
    const bool own = cluster_.resources[row.resource].clone.unique ||
                     (because == ScoreCause::stickiness && enclosing_clone(cluster_, row.resource));
    if (!own) return add(row.resource, node, because, score);
    if (score.value == 0) return;
    result_.of_instances[instance].push_back({node, score});
    result_.contributions.push_back(
        {row.resource, node, ScoreKind::allocation, because, score, row.number, std::nullopt, 0});
  }
  void add_locations();
  void add_taken_addresses();
  void ban_unlisted_nodes(const std::vector<std::vector<bool>>& enabled,
                          const std::vector<std::vector<bool>>& exclusive);
  void add_health(ResourceIndex top);
  void add_node_kind(ResourceIndex primitive);
  void add_history_scores(ResourceIndex primitive);
  void add_stickiness(InstanceIndex instance);
  void add_fail_counts();
  [[nodiscard]] bool is_ignored(const FailCount& count) const;
  void add_tickets();
  void add_provider_scores();
  void add_failed_unfencing(NodeIndex node);
  /// Returns, by node, whether any instance in the resource is active there.
  [[nodiscard]] std::vector<bool> active_nodes(ResourceIndex resource) const;

  const ClusterState& cluster_;
  BaseScores result_;
};

void BaseScoreBuilder::add_locations() {
  const auto count = cluster_.resources.size();
  std::vector<std::vector<bool>> enabled(count), exclusive(count);
  const auto mark = [&](std::vector<std::vector<bool>>& of, ResourceIndex resource, NodeIndex node) {
    if (of[resource.value].empty()) of[resource.value].resize(cluster_.nodes.size());
    of[resource.value][node.value] = true;
  };
  for (const auto l : cluster_.locations.indexes()) {
    const auto& location = cluster_.locations[l];
    for (const auto& [node, score] : location.scores) {
      // A constraint for the promoted role affects only promotion. It does not enable a node in an opt-in cluster.
      if (location.role == Role::promoted) {
        auto& scores = result_.promotion[location.resource];
        if (scores.empty()) scores.resize(cluster_.nodes.size());
        scores[node.value].add(score);
        if (score.value != 0)
          result_.contributions.push_back({location.resource, node, ScoreKind::promotion, ScoreCause::location, score,
                                           std::nullopt, std::nullopt, l.value});
        continue;
      }
      if (location.role == Role::stopped) continue;
      add(location.resource, node, ScoreCause::location, score, l.value);
      mark(enabled, location.resource, node);
      if (location.discovery == Discovery::exclusive) mark(exclusive, location.resource, node);
    }
  }
  ban_unlisted_nodes(enabled, exclusive);
}

/// Bans the nodes that no constraint enables.
///
/// With resource-discovery=exclusive, a resource may run only on the nodes of its exclusive constraints. In an opt-in
/// cluster (symmetric-cluster=false), a primitive may run only on nodes that a constraint names for it or for a parent.
/// Implicit connections and bundled primitives are exempt from opt-in, because they follow their container.
void BaseScoreBuilder::ban_unlisted_nodes(const std::vector<std::vector<bool>>& enabled,
                                          const std::vector<std::vector<bool>>& exclusive) {
  for (const auto r : cluster_.resources.indexes()) {
    const auto& resource = cluster_.resources[r];
    if (!exclusive[r.value].empty())
      for (const auto n : nodes())
        if (!exclusive[r.value][n.value]) add(r, n, ScoreCause::exclusive_discovery, ban);
    if (cluster_.options.symmetric || resource.kind != ResourceKind::primitive || resource.orphan ||
        resource.part == BundlePart::content || resource.part == BundlePart::connection)
      continue;
    for (const auto n : nodes()) {
      bool is_enabled = false;
      for (std::optional at = r; at && !is_enabled; at = cluster_.resources[*at].parent)
        is_enabled = !enabled[at->value].empty() && enabled[at->value][n.value];
      if (!is_enabled) add(r, n, ScoreCause::not_opted_in, ban);
    }
  }
}

void BaseScoreBuilder::add_health(ResourceIndex top) {
  if (cluster_.options.health == Health::none || cluster_.resources[top].options.allow_unhealthy) return;
  for (const auto n : nodes()) add(top, n, ScoreCause::health, cluster_.nodes[n].health);
}

/// Bans the nodes of an unsuitable kind. In a symmetric cluster, also adds the `score` of each node element.
void BaseScoreBuilder::add_node_kind(ResourceIndex primitive) {
  for (const auto n : nodes()) {
    if (!can_run_on_node_kind(cluster_, primitive, n)) add(primitive, n, ScoreCause::node_kind, ban);
    if (cluster_.options.symmetric) add(primitive, n, ScoreCause::base_score, cluster_.nodes[n].base_score);
  }
}

/// Adds resource-stickiness on the node where the instance is active. An instance that is active on several nodes gets
/// none. During a live migration, it counts on the target once migrate_from has succeeded.
void BaseScoreBuilder::add_stickiness(InstanceIndex instance) {
  const auto& row = cluster_.instances[instance];
  const auto& resource = cluster_.resources[row.resource];
  const auto& options = resource.options;
  // Stickiness defaults to 1 in clones and bundles. The other parts of a replica follow the container and need none.
  const bool has_default_stickiness = resource.part == BundlePart::none || resource.part == BundlePart::container;
  const auto stickiness = has_default_stickiness && enclosing_clone(cluster_, row.resource) && !options.has_stickiness
                              ? Score(1)
                              : options.stickiness;
  if (row.migration) {
    if (!row.migration->incomplete)
      add_for_instance(instance, row.migration->target, ScoreCause::stickiness, stickiness);
    return;
  }
  if (row.active.size() == 1 || row.incumbent)
    add_for_instance(instance, cluster_.histories[row.active.front()].node, ScoreCause::stickiness, stickiness);
}

/// Adds the scores that come from the history: stickiness, shutdown locks and bans after failures.
void BaseScoreBuilder::add_history_scores(ResourceIndex primitive) {
  const auto& resource = cluster_.resources[primitive];
  for (const auto i : resource.instances) {
    add_stickiness(i);
    if (const auto lock = cluster_.instances[i].lock)
      for (const auto n : nodes())
        if (n != *lock) add_for_instance(i, n, ScoreCause::shutdown_lock, ban);
  }
  if (resource.instances.empty()) return;  // With clone-max=0, a history can exist without any instance.
  for (const auto r : resource.histories) {
    const auto& history = cluster_.histories[r];
    const auto instance = history.instance.value_or(resource.instances[0]);
    if (history.banned_here) add_for_instance(instance, history.node, ScoreCause::cannot_run, ban);
    // on-fail=stop bans only the failed node for an anonymous clone, and all nodes for any other instance.
    const bool is_anonymous = enclosing_clone(cluster_, primitive) && !resource.clone.unique;
    if (history.keep_stopped && is_anonymous) add_for_instance(instance, history.node, ScoreCause::failures, ban);
    if (history.banned_everywhere || (history.keep_stopped && !is_anonymous))
      for (const auto n : nodes()) add_for_instance(instance, n, ScoreCause::cannot_run, ban);
  }
}

/// Bans a node on which no start can run. A resource that is active only there stays, because the device may just be
/// away.
void BaseScoreBuilder::add_failed_unfencing(NodeIndex node) {
  const auto is_only_here = [&](InstanceIndex instance) {
    const auto& active = cluster_.instances[instance].active;
    return active.size() == 1 && cluster_.histories[active.front()].node == node;
  };
  for (const auto r : cluster_.resources.indexes()) {
    const auto& resource = cluster_.resources[r];
    if (resource.kind == ResourceKind::primitive && !resource.orphan &&
        std::none_of(resource.instances.begin(), resource.instances.end(), is_only_here))
      add(r, node, ScoreCause::failed_unfencing, ban);
  }
}

/// Bans a node once the fail counts of all operations of an instance there add up to migration-threshold.
/// The failures of a resource with the meta attribute `container` also count for that container.
void BaseScoreBuilder::add_fail_counts() {
  std::map<std::tuple<ResourceIndex, std::uint32_t, NodeIndex>, ScoreSum> sums;
  for (const auto& c : cluster_.fail_counts) {
    if (c.expired || is_ignored(c)) continue;
    sums[{c.resource, c.number.value_or(0), c.node}].add(c.count);
    const auto& container = cluster_.resources[c.resource].options.container;
    const auto outer = container.empty() ? std::nullopt : find_resource(cluster_, container);
    if (outer && outer != c.resource) sums[{*outer, 0, c.node}].add(c.count);
  }
  for (const auto& [key, sum] : sums) {
    const auto& [resource, number, node] = key;
    const auto& row = cluster_.resources[resource];
    const auto threshold = row.options.migration_threshold;
    if (threshold != Score(0) && sum.score() >= threshold && sum.score() > Score(0) && number < row.instances.count)
      add_for_instance(row.instances[number], node, ScoreCause::failures, ban);
  }
}

/// Returns true if a fail count does not count towards migration-threshold. That is the case with on-fail=ignore, and
/// if the agent or the parameters have changed since the failure.
bool BaseScoreBuilder::is_ignored(const FailCount& count) const {
  const auto& resource = cluster_.resources[count.resource];
  for (const auto r : resource.histories)
    if (const auto& history = cluster_.histories[r]; history.node == count.node && !resource.instances.empty())
      if (history.agent_changed || (history.failure && !history.failed()) ||
          is_failure_outdated(cluster_, history.instance.value_or(resource.instances[0]), history, true))
        return true;
  return std::any_of(resource.operations.begin(), resource.operations.end(), [&](OperationIndex o) {
    const auto& op = cluster_.operations[o];
    return op.name == count.operation && op.interval == count.interval && op.on_fail == OnFail::ignore;
  });
}

std::vector<bool> BaseScoreBuilder::active_nodes(ResourceIndex resource) const {
  std::vector<bool> found(cluster_.nodes.size());
  for (const auto p : primitives_of(cluster_, resource))
    for (const auto i : cluster_.resources[p].instances)
      for (const auto r : cluster_.instances[i].active) found[cluster_.histories[r].node.value] = true;
  return found;
}

/// Adds the score once for a group, because the sum for several addresses would reach INFINITY.
void BaseScoreBuilder::add_provider_scores() {
  std::set<std::pair<ResourceIndex, NodeIndex>> scored;
  for (const auto& [address, node, is_routed] : provider_preferences(cluster_, result_.scores))
    if (scored.emplace(top_of(cluster_, address), node).second)
      add(address, node, is_routed ? ScoreCause::provider_route : ScoreCause::provider_access, provider_score);
}

/// Bans a virtual IP for which a node has found a holder outside the partition. It may stay on another node on which it
/// is active, because that node may be the holder, and have joined since.
void BaseScoreBuilder::add_taken_addresses() {
  for (const auto reporter : nodes())
    for (const auto& attribute : cluster_.nodes[reporter].attributes) {
      if (attribute.name != model::taken_attribute || !cluster_.nodes[reporter].online) continue;
      for (const auto& id : words(attribute.value))
        if (const auto resource = find_resource(cluster_, id))
          for (const auto is_active = active_nodes(*resource); const auto n : nodes())
            if (n == reporter || !is_active[n.value]) add(*resource, n, ScoreCause::taken, ban);
    }
}

/// Bans the resources whose ticket is not granted or is in standby.
void BaseScoreBuilder::add_tickets() {
  for (const auto t : cluster_.ticket_constraints.indexes()) {
    const auto& constraint = cluster_.ticket_constraints[t];
    const auto& ticket = cluster_.tickets[constraint.ticket];
    if (ticket.granted && !ticket.standby) continue;
    // A constraint for the promoted role only prevents promotion (see placement/promotion.cpp). The exception is an
    // explicit loss-policy=stop, which stops all instances.
    if (constraint.role == Role::promoted && !(constraint.has_loss_policy && constraint.loss == LossPolicy::stop))
      continue;
    // With loss-policy=freeze, the resource may stay where it is active. A ticket in standby stops it regardless.
    const auto stays = constraint.loss == LossPolicy::freeze && !ticket.granted
                           ? active_nodes(constraint.resource)
                           : std::vector<bool>(cluster_.nodes.size());
    for (const auto n : nodes())
      if (!stays[n.value]) add(constraint.resource, n, ScoreCause::ticket, ban, t.value);
  }
}

}  // namespace

bool can_run_on_node_kind(const ClusterState& cluster, ResourceIndex primitive, NodeIndex node) {
  const auto& resource = cluster.resources[primitive];
  const auto kind = cluster.nodes[node].kind;
  if (resource.part == BundlePart::content) return kind == NodeKind::bundle;
  if (kind == NodeKind::bundle) return false;
  const bool provides_node =
      resource.part != BundlePart::none || !resource.options.remote_node.empty() || resource.is_connection();
  if (resource.part == BundlePart::container || resource.part == BundlePart::address) return true;
  return kind == NodeKind::cluster || (!provides_node && !resource.is_fence_device());
}

BaseScores compute_base_scores(const ClusterState& cluster) { return BaseScoreBuilder(cluster).build(); }

}  // namespace relevo::scheduler

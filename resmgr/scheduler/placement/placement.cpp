// The main loop of placement: the order in which resources are placed, the decisions that need no scores, and the
// choice of nodes to fence. See docs/internals/scheduling.md.
#include "resmgr/scheduler/placement/placement.hpp"

#include <algorithm>
#include <tuple>

#include "common/base/text.hpp"
#include "resmgr/scheduler/input/attribute_sets.hpp"
#include "resmgr/scheduler/input/discovery_rules.hpp"
#include "resmgr/scheduler/input/op_history.hpp"
#include "resmgr/scheduler/placement/placer.hpp"

namespace relevo::scheduler {
namespace {

/// Returns true if the resource contains the connection of a remote or guest node. Bundle connections do not count.
bool provides_nodes(const ClusterState& cluster, ResourceIndex top) {
  const auto primitives = primitives_of(cluster, top);
  return std::any_of(primitives.begin(), primitives.end(), [&](ResourceIndex p) {
    const auto& r = cluster.resources[p];
    return r.is_connection() && (r.part != BundlePart::connection || !r.parent);
  });
}

/// Returns true if a cluster node is available for resources.
bool is_usable(const Node& node) {
  return node.online && !node.pending && !node.unclean && !node.standby && !node.maintenance && !node.shutdown;
}

}  // namespace

Placer::Placer(const ClusterState& cluster, const BaseScores& base_scores)
    : cluster_(cluster),
      base_scores_(base_scores),
      dependents_(cluster.resources.size()),
      primaries_(cluster.resources.size()),
      assignments_(cluster.instances.size()),
      stages_(cluster.resources.size(), Stage::waiting),
      load_(cluster.nodes.size()),
      free_(cluster.nodes.size()),
      reserved_(cluster.nodes.size()),
      log_(base_scores.contributions),
      by_capacity_(cluster.options.strategy != Strategy::plain) {
  // If dependents conflict, the last-node rule ignores the later ones. Colocations therefore apply in this order:
  // higher priority of the dependent, mandatory before optional, constraint ID.
  std::vector<ColocationIndex> order;
  for (const auto c : cluster.colocations.indexes()) order.push_back(c);
  const auto key = [&](ColocationIndex c) {
    const auto& colocation = cluster.colocations[c];
    const bool mandatory = colocation.score.is_plus_infinity() || colocation.score.is_minus_infinity();
    return std::tuple(-cluster.resources[top_of(cluster, colocation.dependent)].options.priority, !mandatory);
  };
  std::stable_sort(order.begin(), order.end(), [&](ColocationIndex a, ColocationIndex b) { return key(a) < key(b); });
  for (const auto c : order) {
    dependents_[cluster.colocations[c].primary.value].push_back(c);
    primaries_[cluster.colocations[c].dependent.value].push_back(c);
  }
  for (std::uint32_t n = 0; n < free_.size(); ++n) free_[n] = cluster.nodes[NodeIndex(n)].capacity;
}

PlacementResult Placer::place_all() {
  // Record the current state, and fix the held instances first because other placements must work around them.
  for (const auto i : cluster_.instances.indexes()) {
    const auto& instance = cluster_.instances[i];
    auto& assignment = assignments_[i];
    if (instance.active.empty()) continue;
    const auto& history = cluster_.histories[instance.active.front()];
    assignment.current =
        instance.migration && !instance.migration->incomplete ? instance.migration->target : history.node;
    assignment.current_role = history.role;
    if (const auto outcome = hold_reason(i)) {
      assignment.outcome = *outcome;
      assignment.assigned = assignment.current;
      assignment.assigned_role = assignment.current_role;
      // It keeps its capacity on every node where it may be active, whatever its priority.
      for (const auto r : instance.active) reserve(instance.resource, cluster_.histories[r].node, 1);
      log_.push_back({instance.resource, *assignment.current, ScoreKind::allocation, ScoreCause::held,
                      Score(Score::infinity), instance.number, std::nullopt, 0});
      if (is_disabled(instance.resource))
        log_bans(i, ScoreCause::unavailable, std::nullopt, [](NodeIndex) { return true; });
    }
  }
  for (const auto top : placement_order()) place_with_primaries(top);
  PlacementResult result;
  for (const auto i : cluster_.instances.indexes()) {
    auto& assignment = assignments_[i];
    // If the instance is active on several nodes and is assigned to one of them, that one is its current node.
    for (const auto r : cluster_.instances[i].active)
      if (assignment.assigned == cluster_.histories[r].node && !cluster_.instances[i].migration) {
        assignment.current = assignment.assigned;
        assignment.current_role = cluster_.histories[r].role;
      }
    assignment.must_leave = assignment.current && assignment.assigned && assignment.current != assignment.assigned &&
                            instance_base_score(i, *assignment.current).score() < Score(0);
  }
  decide_fencing(result);
  result.assignments = std::move(assignments_);
  result.score_log = ScoreLog(std::move(log_));
  return result;
}

std::vector<ResourceIndex> Placer::placement_order() const {
  // The sort key of one top-level resource. It is unrelated to guest nodes.
  struct PlacementOrderKey {
    ResourceIndex top;
    bool provides_nodes = false, runs = false;
    int priority = 0;
    Score here{};               ///< The total on the current node, or -INFINITY if the resource is stopped.
    std::vector<Score> totals;  ///< By node: available nodes first, and with `balanced` by most free capacity.
  };
  std::vector<NodeIndex> nodes;
  for (const auto n : Range<NodeIndex>{0, cluster_.nodes.next().value})
    if (cluster_.nodes[n].kind != NodeKind::bundle) nodes.push_back(n);
  std::stable_sort(nodes.begin(), nodes.end(), [&](NodeIndex a, NodeIndex b) {
    if (is_available(a) != is_available(b)) return is_available(a);
    return cluster_.options.strategy == Strategy::balanced && compare_free(a, b) > 0;
  });
  std::vector<PlacementOrderKey> keys;
  std::vector<NodeScores> cache(cluster_.resources.size());
  for (const auto r : cluster_.resources.indexes()) {
    if (cluster_.resources[r].parent) continue;
    PlacementOrderKey key{
        r, provides_nodes(cluster_, r), false, cluster_.resources[r].options.priority, Score(-Score::infinity), {}};
    // Scores affect the order only if resources compete for capacity.
    if (by_capacity_ && !nodes.empty()) {
      const auto& scores = ranking_scores(r, cache);
      for (const auto n : nodes) key.totals.push_back(scores[n.value].score());
      const auto primitives = primitives_of(cluster_, r);
      for (const auto i : cluster_.resources[primitives.empty() ? r : primitives.front()].instances)
        for (const auto history : cluster_.instances[i].active) {
          const auto node = cluster_.histories[history].node;
          key.here =
              std::max({key.here, scores[node.value].score(), Score(assignments_[i].is_held() ? 0 : -Score::infinity)});
        }
      key.runs = !key.here.is_minus_infinity();  // A resource that is banned from its node counts as stopped.
    }
    keys.push_back(std::move(key));
  }
  // Connections come first, because their nodes are unavailable until they are placed. The configuration order breaks
  // any remaining tie.
  std::stable_sort(keys.begin(), keys.end(), [](const PlacementOrderKey& a, const PlacementOrderKey& b) {
    if (a.provides_nodes != b.provides_nodes) return a.provides_nodes;
    if (a.priority != b.priority) return a.priority > b.priority;
    if (a.runs != b.runs) return a.runs;
    if (a.here != b.here) return a.here > b.here;
    return a.totals > b.totals;
  });
  std::vector<ResourceIndex> tops;
  tops.reserve(keys.size());
  for (const auto& key : keys) tops.push_back(key.top);
  return tops;
}

const NodeScores& Placer::ranking_scores(ResourceIndex resource, std::vector<NodeScores>& cache) const {
  auto& scores = cache[resource.value];  // Filled in before the recursion, so that a colocation cycle ends.
  if (!scores.empty()) return scores;
  const auto& row = cluster_.resources[resource];
  const bool is_cloned = row.kind == ResourceKind::clone || enclosing_clone(cluster_, resource);
  scores = is_cloned ? base_scores_.scores[resource] : totals_without_dependents(resource);
  const DepthGuard guard(depth_);
  if (guard.is_too_deep()) return scores;
  const auto apply_primary_bans = [&](const Colocation& colocation) {
    if (!colocation.score.is_plus_infinity() || !colocation.node_attribute.empty()) return;
    const auto& primary_scores = ranking_scores(colocation.primary, cache);
    for (std::uint32_t n = 0; n < scores.size(); ++n) {
      const auto node = NodeIndex(n);
      if (primary_scores[n].score() < Score(0) ||
          (cluster_.nodes[node].kind == NodeKind::cluster && !is_available(node)))
        scores[n].add(Score(-Score::infinity));
    }
  };
  for (const auto c : primaries_[resource.value]) apply_primary_bans(cluster_.colocations[c]);
  if (row.kind == ResourceKind::bundle) return scores;
  // Without a clone, `scores` already has the children's scores, so only the bans from their primaries are added.
  for (const auto child : row.children) {
    const auto& more = ranking_scores(child, cache);
    for (std::size_t n = 0; n < scores.size(); ++n)
      if (is_cloned || more[n].score().is_minus_infinity()) scores[n].add(more[n]);
  }
  return scores;
}

/// Appends the top-level resources that `resource` or its members are colocated with.
void Placer::collect_primaries(ResourceIndex resource, std::vector<ResourceIndex>& primaries) const {
  for (const bool runs : {true, false})  // Active primaries come first, so that stopped ones can follow them.
    for (const auto c : primaries_[resource.value]) {
      const auto primary = top_of(cluster_, cluster_.colocations[c].primary);
      if (stages_[primary] == Stage::waiting && is_running(primary) == runs) primaries.push_back(primary);
    }
  for (const auto child : cluster_.resources[resource].children) collect_primaries(child, primaries);
}

/// Places a resource after everything that it is colocated with. The search keeps its own stack, because a chain of
/// colocations can have any length.
void Placer::place_with_primaries(ResourceIndex top) {
  struct Visit {
    ResourceIndex resource;
    std::vector<ResourceIndex> primaries{};
    std::size_t next = 0;
  };
  std::vector<Visit> stack;
  const auto enter = [&](ResourceIndex resource) {
    // In a colocation cycle, the primary is already on the stack. The dependent is then placed first.
    if (stages_[resource] != Stage::waiting) return;
    stages_[resource] = Stage::being_placed;
    stack.push_back({resource});
    collect_primaries(resource, stack.back().primaries);
  };
  enter(top);
  while (!stack.empty()) {
    if (Visit& visit = stack.back(); visit.next < visit.primaries.size()) {
      enter(visit.primaries[visit.next++]);
    } else {
      place_by_kind(visit.resource);
      stack.pop_back();
    }
  }
}

void Placer::place_by_kind(ResourceIndex top) {
  current_priority_ = cluster_.resources[top].options.priority;
  switch (cluster_.resources[top].kind) {
    case ResourceKind::primitive:
      place_primitive(top);
      break;
    case ResourceKind::group:
      place_group(top);
      break;
    case ResourceKind::clone:
      place_clone(top);
      break;
    case ResourceKind::bundle:
      place_bundle(top);
      break;
  }
  stages_[top] = Stage::placed;
}

bool Placer::is_available(NodeIndex node) const {
  const auto& row = cluster_.nodes[node];
  if (row.kind == NodeKind::cluster) return is_usable(row);
  if (row.standby || row.maintenance || row.shutdown || row.unclean || !row.connection) return false;
  return assignments_[*row.connection].assigned.has_value();
}

bool Placer::is_disabled(ResourceIndex resource) const {
  return cluster_.options.stop_all || cluster_.resources[resource].options.target_role == Role::stopped;
}

// ---- decisions that need no scores

std::optional<Outcome> Placer::hold_reason(InstanceIndex instance) const {
  const auto& row = cluster_.instances[instance];
  const auto& options = cluster_.resources[row.resource].options;
  if (row.active.empty()) return std::nullopt;
  const auto any = [&](auto test) {
    return std::any_of(row.active.begin(), row.active.end(),
                       [&](HistoryIndex r) { return test(cluster_.histories[r]); });
  };
  if (!is_managed(cluster_, instance) || is_frozen(row.resource)) return Outcome::held_unmanaged;
  const auto runs_twice = [](const Instance& i) { return i.active.size() > 1 && !i.migration; };
  bool multiple_active = runs_twice(row);
  // With multiple-active=block, all members of a group are blocked if one of them is active on several nodes.
  if (const auto parent = cluster_.resources[row.resource].parent)
    for (const auto member : cluster_.resources[*parent].children)
      for (const auto i : cluster_.resources[member].instances) multiple_active |= runs_twice(cluster_.instances[i]);
  // Fencing the node ends a block, because it proves that the resource has stopped.
  const auto will_be_fenced = [&](const ResourceHistory& r) {
    return cluster_.nodes[r.node].unclean && can_be_fenced(r.node);
  };
  if (any([&](const ResourceHistory& r) { return r.failed() && r.response == OnFail::block && !will_be_fenced(r); }) ||
      (multiple_active && options.multiple_active == MultipleActive::block))
    return Outcome::held_blocked;
  if (any([&](const ResourceHistory& r) { return is_unrecoverable(r.node); })) return Outcome::held_pending;
  return std::nullopt;
}

/// Returns true if the resource or a parent has lost a ticket with loss-policy=freeze.
bool Placer::is_frozen(ResourceIndex resource) const {
  return std::any_of(cluster_.ticket_constraints.begin(), cluster_.ticket_constraints.end(),
                     [&](const TicketConstraint& constraint) {
                       if (constraint.loss != LossPolicy::freeze || constraint.role != Role::started ||
                           cluster_.tickets[constraint.ticket].granted)
                         return false;
                       std::optional at = resource;
                       while (at && at != constraint.resource) at = cluster_.resources[*at].parent;
                       return at.has_value();
                     });
}

bool Placer::is_unrecoverable(NodeIndex node) const {
  const auto& row = cluster_.nodes[node];
  // A remote node that may have active resources and gets no connection can be recovered only by fencing.
  const bool is_disconnected =
      row.fence_cause == FenceCause::may_be_active && row.connection && !assignments_[*row.connection].assigned;
  if (row.unclean || is_disconnected ? !can_be_fenced(node) : row.pending) return true;
  if (row.kind == NodeKind::cluster || !row.container) return false;
  // A guest or bundle node is out of reach if its host is. Comparing the kinds ends the recursion even if the history
  // shows a container as active inside itself.
  const auto& active = cluster_.instances[*row.container].active;
  return std::any_of(active.begin(), active.end(), [&](HistoryIndex r) {
    return cluster_.nodes[cluster_.histories[r].node].kind < row.kind && is_unrecoverable(cluster_.histories[r].node);
  });
}

bool Placer::can_be_fenced(NodeIndex node) const {
  if (cluster_.options.maintenance || !cluster_.can_fence) return false;
  if (cluster_.quorum || cluster_.options.no_quorum == QuorumPolicy::ignore) return true;
  // Without quorum, only a node of this partition may be fenced.
  const auto& row = cluster_.nodes[node];
  return row.online && (row.kind != NodeKind::remote || cluster_.options.fence_remote_without_quorum);
}

bool Placer::lacks_quorum(const ResourceOptions& options) const {
  return !cluster_.quorum && cluster_.options.no_quorum != QuorumPolicy::ignore &&
         options.requires_ != Requires::nothing;
}

void Placer::assign(InstanceIndex instance, Choice choice, ResourceIndex chosen_by) {
  auto& assignment = assignments_[instance];
  const auto& resource = cluster_.resources[cluster_.instances[instance].resource];
  assignment.assigned = choice.node;
  assignment.decided_by = choice.decided_by;
  assignment.assigned_role = resource.has_roles() ? Role::unpromoted : Role::started;
  assignment.outcome = Outcome::best;
  assignment.chosen_by = chosen_by;
  assignment.blocker = start_blocker(instance);
  occupy(cluster_.instances[instance].resource, choice.node);
}

void Placer::leave_unassigned(InstanceIndex instance, Outcome outcome, std::optional<ResourceIndex> because_of) {
  auto& assignment = assignments_[instance];
  assignment.assigned = std::nullopt;
  assignment.assigned_role = Role::stopped;
  assignment.outcome = outcome;
  assignment.because_of = because_of;
  const auto& row = cluster_.instances[instance];
  // If the scores do not explain why the instance has no node, the score log gets a ban on all nodes with the reason.
  const bool regardless_of_scores = outcome == Outcome::surplus || outcome == Outcome::primary_stopped ||
                                    outcome == Outcome::member_stopped || outcome == Outcome::failed ||
                                    is_disabled(row.resource);
  if (regardless_of_scores) log_bans(instance, ScoreCause::unavailable, because_of, [](NodeIndex) { return true; });
}

StartBlocker Placer::start_blocker(InstanceIndex instance) const {
  const auto& row = cluster_.instances[instance];
  const auto& options = cluster_.resources[row.resource].options;
  if (cluster_.options.fencing && !cluster_.can_fence) return StartBlocker::no_fence_device;
  if (may_run_on_pending_node(instance)) return StartBlocker::node_pending;
  // Without quorum, an active resource that no-quorum-policy leaves running may still move or be recovered.
  return lacks_quorum(options) && row.active.empty() ? StartBlocker::no_quorum : StartBlocker::none;
}

bool Placer::may_run_on_pending_node(InstanceIndex instance) const {
  const auto resource = cluster_.instances[instance].resource;
  if (!cluster_.options.startup_probes || is_running(resource)) return false;
  const auto is_probed = [&](NodeIndex node) {
    // As in add_probes(), resource-discovery does not restrict implicit connections.
    if (cluster_.resources[resource].part == BundlePart::connection) return true;
    // Discoveries indexes all constraints, so it is built only if one of them restricts probes.
    const bool is_restricted = std::any_of(cluster_.locations.begin(), cluster_.locations.end(),
                                           [](const Location& l) { return l.discovery != Discovery::always; });
    return !is_restricted || DiscoveryRules(cluster_).allows_probe(resource, node);
  };
  for (const auto n : cluster_.nodes.indexes())
    if (cluster_.nodes[n].pending && is_unrecoverable(n) && history_at(cluster_, instance, n) == nullptr &&
        is_probed(n))
      return true;
  return false;
}

bool Placer::decide_without_scores(InstanceIndex instance) {
  const auto& row = cluster_.instances[instance];
  const auto& resource = cluster_.resources[row.resource];
  const bool active = !row.active.empty();
  if (assignments_[instance].is_held() && assignments_[instance].assigned) {
    // The capacity that place_all() has reserved becomes ordinary utilization.
    reserve(row.resource, *assignments_[instance].assigned, -1);
    occupy(row.resource, *assignments_[instance].assigned);
    return true;
  }
  // Without quorum, no-quorum-policy=freeze continues with placement, and start_blocker() prevents new starts.
  // no-quorum-policy=demote keeps only the active instances of promotable clones.
  const auto policy = cluster_.options.no_quorum;
  const bool is_stop_only =
      row.active.size() > 1 && !row.migration && resource.options.multiple_active == MultipleActive::stop_only;
  std::optional<Outcome> out;
  if (!active && !is_managed(cluster_, instance))
    out = Outcome::held_unmanaged;
  else if (row.surplus)
    out = resource.orphan ? Outcome::orphan : Outcome::surplus;
  else if (is_disabled(row.resource))
    out = Outcome::disabled;
  else if (lacks_quorum(resource.options) && policy != QuorumPolicy::freeze &&
           !(policy == QuorumPolicy::demote && active && resource.clone.promotable))
    out = Outcome::no_quorum;
  else if (is_stop_only || waits_to_reconnect(instance))
    out = Outcome::failed;
  if (!out) return false;
  leave_unassigned(instance, *out);
  return true;
}

/// Returns true if a failed remote connection must stay stopped because of `reconnect_interval`.
/// It starts in a later plan, after its node has been fenced and the interval has passed.
bool Placer::waits_to_reconnect(InstanceIndex instance) const {
  const auto& row = cluster_.instances[instance];
  if (!row.remote_node || cluster_.nodes[*row.remote_node].kind != NodeKind::remote || !cluster_.options.fencing)
    return false;
  const auto retry_at = reconnects_at(cluster_, instance);
  if (!retry_at) return false;
  if (row.active.empty()) return cluster_.nodes[*row.remote_node].unclean || *retry_at > cluster_.now;
  return std::any_of(row.active.begin(), row.active.end(),
                     [&](HistoryIndex r) { return cluster_.histories[r].failed(); });
}

void Placer::decide_fencing(PlacementResult& result) const {
  result.nodes = Table<NodeIndex, NodeDecision>(cluster_.nodes.size());
  std::vector<bool> is_known(cluster_.nodes.size()), runs_something(cluster_.nodes.size());
  for (const auto& history : cluster_.histories) is_known[history.node.value] = true;
  for (const auto& instance : cluster_.instances)
    for (const auto r : instance.active) runs_something[cluster_.histories[r].node.value] = true;
  for (const auto n : cluster_.nodes.indexes()) {
    const auto& node = cluster_.nodes[n];
    auto& decision = result.nodes[n];
    decision.available = is_available(n);
    decision.fence = node.unclean && can_be_fenced(n);
    decision.cause = node.fence_cause;
    decision.subject = node.fence_subject;
    // A remote node is also fenced if resources may be active on it and its connection cannot be started, because
    // nothing else can stop them.
    if (node.kind != NodeKind::remote || !cluster_.can_fence || !node.connection) continue;
    const auto& assignment = assignments_[*node.connection];
    const auto& connection = cluster_.instances[*node.connection];
    const bool wanted =
        !connection.surplus && !is_disabled(connection.resource) && is_managed(cluster_, *node.connection);
    const bool will_connect =
        assignment.assigned && (assignment.blocker == StartBlocker::none || !connection.active.empty());
    const bool may_run_something = runs_something[n.value] || (!is_known[n.value] && !connection.active.empty());
    // Disabling an active connection stops the node's resources first, so it needs no fencing. That is impossible if
    // the connection is already down.
    const bool is_disconnected = decision.cause == FenceCause::may_be_active;
    if (decision.fence || will_connect || !(wanted || is_disconnected) || !may_run_something) continue;
    decision.fence = cluster_.quorum || cluster_.options.no_quorum == QuorumPolicy::ignore;
    decision.cause = FenceCause::connection_lost;
    decision.subject = node.connection;
  }
}

PlacementResult place_resources(const ClusterState& cluster) {
  const auto base_scores = compute_base_scores(cluster);
  return Placer(cluster, base_scores).place_all();
}

}  // namespace relevo::scheduler

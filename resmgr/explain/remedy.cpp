// The search for a remedy. It first tries a single location preference. If that fails, it applies all candidate steps
// together, and then omits each step that is not needed.
#include "resmgr/explain/remedy.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>

#include "common/message/codes/explain.hpp"
#include "common/message/codes/forecast.hpp"
#include "common/message/codes/prediction.hpp"
#include "resmgr/explain/explain.hpp"
#include "resmgr/explain/remedy_steps.hpp"
#include "resmgr/explain/text.hpp"
#include "resmgr/forecast/forecast.hpp"

namespace relevo::explain {
namespace {

using namespace scheduler;

/// Searches for remedies within a budget, and caches the result for each top-level resource and node.
class RemedySearch {
 public:
  /// With `may_move`, a move replaces a location preference that is not needed afterward.
  RemedySearch(const SchedulerRun& scheduler_run, bool may_move)
      : current_(scheduler_run), cluster_(scheduler_run.cluster), may_move_(may_move) {
    // Each search plans the whole cluster several times, and the command is interactive.
    searches_left_ = std::max<std::size_t>(2, 12'000 / (cluster_.instances.size() + 1));
  }

  /// Returns the remedy that moves the instance to the node, or nothing if the budget of searches is used up.
  std::optional<Remedy> find(InstanceIndex instance, NodeIndex node) {
    const auto& row = cluster_.instances[instance];
    if (const auto obstacle = fixed_obstacle(instance, node); !obstacle.empty()) return blocked(obstacle);
    const auto top = top_of(cluster_, row.resource);
    const auto [found, is_new] = cache_.try_emplace({top, node});
    if (is_new) {
      if (searches_left_ == 0) {
        cache_.erase(found);
        return std::nullopt;
      }
      --searches_left_;
      found->second = search(top, row.resource, node);
    }
    auto remedy = found->second;
    // The move of the resource itself is not a side effect.
    std::erase_if(remedy.side_effects, [&](const SideEffect& one) { return one.resource == row.history_name; });
    return remedy;
  }

 private:
  using Steps = std::vector<Step>;

  static Remedy blocked(UserMessage obstacle) {
    Remedy remedy;
    remedy.obstacles.push_back(std::move(obstacle));
    return remedy;
  }

  /// Returns an obstacle that no step can remove, or an empty message.
  [[nodiscard]] UserMessage fixed_obstacle(InstanceIndex instance, NodeIndex node) const {
    const auto& row = cluster_.instances[instance];
    if (cluster_.resources[row.resource].orphan) return msg::explain::resource_orphaned();
    const auto& assignment = current_.placement.assignments[instance];
    if (assignment.outcome == Outcome::held_pending) return msg::explain::node_unreachable();
    for (const auto& one : current_.placement.score_log.contributions(row.resource, row.number, node))
      if (one.because == ScoreCause::node_kind && one.score.is_minus_infinity())
        return msg::explain::obstacle_node_type(cluster_.nodes[node].name);
    if (row.lock && *row.lock != node) return msg::explain::obstacle_shutdown_lock(cluster_.nodes[*row.lock].name);
    if (enclosing_clone(cluster_, row.resource))
      for (const auto other : cluster_.resources[row.resource].instances)
        if (other != instance && current_.placement.assignments[other].assigned == node)
          return msg::explain::obstacle_other_instance();
    if (cluster_.nodes[node].shutdown)
      return msg::explain::node_unusable(cluster_.nodes[node].name, msg::explain::is_shutting_down());
    return {};
  }

  /// `primitive` is the primitive in question, and `top` is its outermost group, clone or bundle, or the primitive
  /// itself.
  Remedy search(ResourceIndex top, ResourceIndex primitive, NodeIndex node) {
    const auto total = count_primitives(top);
    const std::string id(cluster_.resources[top].id), node_name(cluster_.nodes[node].name);
    // One preference is usually enough. The smaller score is tried first, because it restricts later placement less.
    for (const auto score :
         std::set<Score>{sufficient_score(cluster_, current_.placement, primitive, node), Score(Score::infinity)}) {
      const Steps one{preference(id, node_name, score)};
      const auto document = apply_steps(one);
      if (count_assigned(document, top, node) != total) continue;
      if (auto remedy = simulate_remedy(document, one, top, node, total)) return *remedy;
    }
    Steps steps{preference(id, node_name, Score(Score::infinity))};
    for (auto& more : candidate_steps(current_, top, node)) steps.push_back(std::move(more));
    // The steps are selected by placement alone, which is cheap. A full simulation then confirms the selection.
    const auto max_assigned = count_assigned(apply_steps(steps), top, node);
    if (max_assigned == 0) return blocked(obstacle(steps, primitive, node));
    auto fewer = minimize_steps(
        steps, [&](const Steps& some) { return count_assigned(apply_steps(some), top, node) >= max_assigned; });
    if (auto local = with_local_cleanup(fewer, node_name);
        !local.empty() && count_assigned(apply_steps(local), top, node) >= max_assigned)
      fewer = std::move(local);
    lower_preference(fewer, top, primitive, node, max_assigned);
    if (auto remedy = simulate_remedy(apply_steps(fewer), fewer, top, node, max_assigned)) return *remedy;
    if (auto remedy = remedy_with_defect(fewer, node_name)) return *remedy;
    // The simulation contradicts the placement, so select the steps by simulation. One running primitive is enough.
    if (!simulate_remedy(apply_steps(steps), steps, top, node, 1)) return blocked(obstacle(steps, primitive, node));
    const auto needed = minimize_steps(
        steps, [&](const Steps& some) { return simulate_remedy(apply_steps(some), some, top, node, 1).has_value(); });
    return *simulate_remedy(apply_steps(needed), needed, top, node, 1);
  }

  static bool is_cleanup(const Step& step) { return step.event.kind == forecast::EventKind::cleanup; }

  /// A cleanup on all nodes also makes the other nodes eligible, and then needs a preference. Returns the steps without
  /// that preference and with a cleanup of `node` only, or no steps if they do not have both.
  static Steps with_local_cleanup(Steps steps, const std::string& node) {
    if (std::ranges::none_of(steps, is_cleanup) || steps.front().event.kind != forecast::EventKind::location) return {};
    steps.erase(steps.begin());
    for (auto& step : steps) {
      if (!is_cleanup(step)) continue;
      step.message = msg::prediction::step_cleanup_node(step.event.subject, node);
      step.event.subject += "@" + node;
    }
    return steps;
  }

  /// Returns the known defect that fails the start on the node. A cleanup is still needed after the repair.
  [[nodiscard]] std::optional<Remedy> remedy_with_defect(const Steps& steps, const std::string& node) const {
    const auto document = apply_steps(steps);
    if (!document) return {};
    const auto outcome = forecast::predict(*document, current_.conditions, {}, forecast::Timing::ignore);
    if (!outcome) return {};
    for (const auto& defect : outcome->defects) {
      if (!defect.start_fails || defect.node != node) continue;
      auto remedy = blocked(msg::forecast::start_fails(defect.resource, node, defect.reason));
      remedy.works = std::ranges::any_of(steps, is_cleanup);
      if (remedy.works) remedy.steps = steps;
      return remedy;
    }
    return {};
  }

  /// Turns the preference, which is the first step, into a final move if everything stays in place without it.
  void replace_preference(Steps& steps, const forecast::Forecast& outcome, std::string_view resource,
                          std::string_view node) const {
    std::vector<forecast::SimulatedEvent> removals;
    for (auto& id : forecast::locations_for(outcome.document, resource, node))
      removals.push_back({forecast::EventKind::remove, std::move(id)});
    const auto after = forecast::predict(outcome.document, current_.conditions, removals, forecast::Timing::ignore);
    if (!after || after->running != outcome.running) return;
    steps.front().message = msg::prediction::step_move(resource, node);
    std::rotate(steps.begin(), steps.begin() + 1, steps.end());
  }

  /// Omits each step in turn, starting with the last, and keeps it only if `works` fails without it.
  template <class Works>
  static Steps minimize_steps(Steps steps, const Works& works) {
    for (std::size_t i = steps.size(); i-- > 0;) {
      auto fewer = steps;
      fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(i));
      if (works(fewer)) steps = std::move(fewer);
    }
    return steps;
  }

  /// Returns a copy of the CIB with the steps applied, or nothing if a step fails.
  [[nodiscard]] std::optional<cib::Document> apply_steps(const Steps& steps) const {
    auto document = current_.document.clone();
    for (const auto& step : steps)
      if (!forecast::apply_event(document, step.event, current_.conditions.now)) return {};
    return document;
  }

  /// Returns the smallest preference that gives `node` a higher score than the node that is now chosen.
  [[nodiscard]] static Score sufficient_score(const ClusterState& cluster, const PlacementResult& placement,
                                              ResourceIndex resource, NodeIndex node) {
    const auto& instances = cluster.resources[resource].instances;
    if (instances.empty()) return Score(Score::infinity);
    const auto score = [&](NodeIndex at) { return placement.score_log.total(resource, 0, at); };
    const auto wanted = placement.assignments[instances[0]].assigned;
    const auto here = score(node), best = wanted ? score(*wanted) : Score(0);
    if (here.is_minus_infinity() || best.is_plus_infinity()) return Score(Score::infinity);
    return Score(std::max(best.value - here.value, 0) + 1);
  }

  /// Replaces the preference of INFINITY with a smaller score, if that is enough once the other steps are applied.
  void lower_preference(Steps& steps, ResourceIndex top, ResourceIndex primitive, NodeIndex node,
                        std::size_t max_assigned) const {
    if (steps.size() < 2 || steps.front().event.kind != forecast::EventKind::location) return;
    const auto document = apply_steps({steps.begin() + 1, steps.end()});
    if (!document) return;
    const auto cluster = read_cluster_state(*document, current_.conditions.now.at, current_.conditions.now.utc_offset);
    const auto resource = find_resource(cluster, cluster_.resources[primitive].id);
    const auto at = find_node(cluster, cluster_.nodes[node].name);
    if (!resource || !at) return;
    auto smaller = steps;
    smaller.front() = preference(cluster_.resources[top].id, cluster_.nodes[node].name,
                                 sufficient_score(cluster, place_resources(cluster), *resource, *at));
    if (count_assigned(apply_steps(smaller), top, node) >= max_assigned) steps = std::move(smaller);
  }

  /// Returns the number of primitives in `top` that can be placed on a cluster node.
  [[nodiscard]] std::size_t count_primitives(ResourceIndex top) const {
    const auto parts = primitives_of(cluster_, top);
    return static_cast<std::size_t>(std::count_if(parts.begin(), parts.end(), [&](ResourceIndex part) {
      return cluster_.resources[part].part != BundlePart::content;  // a bundle's resource runs inside the container
    }));
  }

  /// Returns how many primitives of `top` the scheduler would assign to the node without holding back their start.
  [[nodiscard]] std::size_t count_assigned(const std::optional<cib::Document>& document, ResourceIndex top,
                                           NodeIndex node) const {
    if (!document) return 0;
    const auto cluster = read_cluster_state(*document, current_.conditions.now.at, current_.conditions.now.utc_offset);
    const auto placement = place_resources(cluster);
    return count(cluster, top, node, [&](InstanceIndex instance, NodeIndex at) {
      const auto& assignment = placement.assignments[instance];
      return assignment.assigned == at && assignment.blocker == StartBlocker::none;
    });
  }

  /// Counts the primitives of `top` that have an instance for which `is_there` holds. `cluster` come from a modified
  /// CIB, in which the indexes may differ, so the resource and the node are looked up by name.
  template <class IsThere>
  [[nodiscard]] std::size_t count(const ClusterState& cluster, ResourceIndex top, NodeIndex node,
                                  const IsThere& is_there) const {
    const auto resource = find_resource(cluster, cluster_.resources[top].id);
    const auto at = find_node(cluster, cluster_.nodes[node].name);
    if (!resource || !at) return 0;
    std::size_t found = 0;
    for (const auto part : primitives_of(cluster, *resource)) {
      const auto& instances = cluster.resources[part].instances;
      if (std::any_of(instances.begin(), instances.end(), [&](InstanceIndex one) { return is_there(one, *at); }))
        ++found;
    }
    return found;
  }

  /// Simulates transitions until the cluster is stable. Returns the remedy if at least `wanted` primitives of `top`
  /// then run on the node.
  std::optional<Remedy> simulate_remedy(const std::optional<cib::Document>& document, const Steps& steps,
                                        ResourceIndex top, NodeIndex node, std::size_t wanted) {
    if (!document) return {};
    const auto simulation = forecast::predict(*document, current_.conditions);
    if (!simulation || !simulation->is_stable) return {};
    const auto cluster =
        read_cluster_state(simulation->document, current_.conditions.now.at, current_.conditions.now.utc_offset);
    const auto running = count(cluster, top, node, [&](InstanceIndex instance, NodeIndex at) {
      const auto& active = cluster.instances[instance].active;
      return std::any_of(active.begin(), active.end(), [&](HistoryIndex record) {
        return cluster.histories[record].node == at && !cluster.histories[record].failed();
      });
    });
    if (running < wanted) return {};
    Remedy remedy;
    remedy.works = true;
    remedy.steps = steps;
    if (!steps.empty() && steps.front().event.kind == forecast::EventKind::location) {
      const auto id = cluster_.resources[top].id, name = cluster_.nodes[node].name;
      remedy.replaces = forecast::locations_for(current_.document, id, name);
      if (may_move_ && remedy.replaces.empty() && !enclosing_clone(cluster_, top))
        replace_preference(remedy.steps, *simulation, id, name);
    }
    remedy.side_effects = find_side_effects(forecast::positions(cluster));
    return remedy;
  }

  /// Returns the resources whose position differs from the stable state that the cluster reaches without any step.
  [[nodiscard]] std::vector<SideEffect> find_side_effects(const std::vector<forecast::Position>& after) {
    if (before_.empty())
      if (const auto simulation = forecast::predict(current_.document, current_.conditions))
        for (auto& one : forecast::positions(simulation->document, current_.conditions.now))
          before_.emplace(std::move(one.resource), std::move(one.state));
    std::vector<SideEffect> all;
    for (const auto& then : after)
      if (const auto old = before_.find(then.resource); old != before_.end() && old->second != then.state)
        all.push_back({then.resource, old->second, then.state});
    return all;
  }

  /// Describes what still keeps the resource off the node after all steps are applied.
  [[nodiscard]] UserMessage obstacle(const Steps& steps, ResourceIndex primitive, NodeIndex node) const {
    const auto document = apply_steps(steps);
    const auto then = document ? run_scheduler(*document, current_.conditions) : fail(UserMessage());
    const auto explanation = then ? explain(*then, cluster_.resources[primitive].id) : fail(UserMessage());
    if (!explanation || explanation->empty()) return msg::explain::obstacle_unknown();
    const auto& name = cluster_.nodes[node].name;
    for (const auto& one : explanation->front().nodes) {
      if (one.node != name) continue;
      if (!one.unusable.empty()) return msg::explain::node_unusable(name, one.unusable);
      for (const auto& reason : one.reasons)
        if (reason.score.is_minus_infinity()) return reason.message;
      if (one.chosen && !explanation->front().blocked_actions.empty())
        return msg::explain::obstacle_start_blocked(explanation->front().blocked_actions.front());
    }
    if (explanation->front().outcome != Outcome::best) return explanation->front().decided_by;
    const bool by_capacity =
        cluster_.options.strategy != Strategy::plain && !cluster_.resources[primitive].utilization.empty();
    if (by_capacity) return msg::explain::obstacle_capacity(name);
    return msg::explain::obstacle_other_resources();
  }

  const SchedulerRun& current_;
  const ClusterState& cluster_;
  bool may_move_;
  std::size_t searches_left_;                                    ///< the number of searches that remain
  std::map<std::pair<ResourceIndex, NodeIndex>, Remedy> cache_;  ///< by top-level resource and node
  std::map<std::string, std::string, std::less<>> before_;       ///< the stable positions without any step
};

}  // namespace

void add_remedies(const SchedulerRun& scheduler_run, std::vector<Explanation>& explanations, std::string_view node) {
  RemedySearch search(scheduler_run, true);
  for (auto& explanation : explanations)
    for (auto& one : explanation.nodes)
      if (!one.chosen && (node.empty() || one.node == node))
        one.remedy = search.find(explanation.instance, *find_node(scheduler_run.cluster, one.node));
}

Result<Remedy> find_remedy(const cib::Document& document, const forecast::Conditions& conditions,
                           std::string_view resource, std::string_view node) {
  const auto scheduler_run = run_scheduler(document, conditions);
  if (!scheduler_run) return pass(scheduler_run.error());
  const auto what = find_resource(scheduler_run->cluster, resource);
  if (!what) return fail(ErrorKind::not_found, msg::explain::resource_not_found(resource));
  const auto where = find_node(scheduler_run->cluster, node);
  if (!where) return fail(ErrorKind::not_found, msg::explain::node_not_found(node));
  const auto parts = primitives_of(scheduler_run->cluster, *what);
  if (parts.empty() || scheduler_run->cluster.resources[parts.front()].instances.empty())
    return fail(ErrorKind::not_found, msg::explain::resource_empty(resource));
  return *RemedySearch(*scheduler_run, false)
              .find(scheduler_run->cluster.resources[parts.front()].instances[0], *where);
}

}  // namespace relevo::explain

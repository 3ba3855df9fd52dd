// Alternates planning and simulated execution, and adds what the scheduler does not know: votes, the outcome of a
// fence, the defects of nodes, and what a node does without a DC.
#include "resmgr/forecast/forecast.hpp"

#include <algorithm>
#include <utility>

#include "common/base/text.hpp"
#include "common/message/codes/controller.hpp"
#include "common/message/codes/forecast.hpp"
#include "common/message/codes/prediction.hpp"
#include "resmgr/cib/quorum_exemptions.hpp"
#include "resmgr/forecast/agent_attributes.hpp"
#include "resmgr/forecast/attribute_readers.hpp"
#include "resmgr/forecast/fencing.hpp"
#include "resmgr/forecast/inject.hpp"
#include "resmgr/forecast/known_defects.hpp"
#include "resmgr/forecast/simulate_plan.hpp"
#include "resmgr/forecast/status_writer.hpp"
#include "resmgr/forecast/stranded_addresses.hpp"
#include "resmgr/forecast/votes.hpp"
#include "resmgr/model/instance_name.hpp"
#include "resmgr/scheduler/scheduler.hpp"

namespace relevo::forecast {
namespace {

using scheduler::ClusterState;
using scheduler::Plan;
using scheduler::Task;

/// A failover needs about three transitions. Each node on which a start fails adds one or two.
constexpr std::size_t base_transition_limit = 12, transitions_per_node = 2;

/// Returns the holds that do not end by themselves.
model::Holds lasting_holds(const model::Holds& holds) {
  model::Holds lasting;
  for (const auto& [node, blocker] : holds.fencing_blockers)
    if (!blocker.why.is_any_of({msg::controller::node_still_starting, msg::controller::partition_without_quorum}))
      lasting.fencing_blockers.emplace(node, blocker);
  return lasting;
}

/// When the DC plans again. In a real cluster, that depends on the order in which results and attributes arrive.
enum class Replanning : std::uint8_t { after_transition, after_stops, after_failures };

bool has_task(const Plan& plan, const std::vector<scheduler::ActionId>& ids, Task task) {
  return std::ranges::any_of(ids, [&](scheduler::ActionId id) { return plan.actions[id].task == task; });
}

OperationResult stop_of(const ClusterState& cluster, const scheduler::ResourceHistory& history) {
  const auto& resource = cluster.resources[history.resource];
  return {std::string(history.name), std::string(resource.agent_class), std::string(resource.provider),
          std::string(resource.type), "stop"};
}

/// Ends a transition after its stops or after its failing starts, if it has any.
void end_early(const Plan& plan, Replanning replanning, SimulationOptions& simulation) {
  const bool after_stops = replanning == Replanning::after_stops;
  auto shortened = simulation;
  for (scheduler::ActionId id = 0; id < plan.actions.size(); ++id)
    if ((plan.actions[id].task == Task::start || plan.actions[id].task == Task::migrate_to) &&
        (after_stops || !simulation.fail_counts.contains(id)))
      shortened.skipped.insert(id);
  if (has_task(plan, actions_to_execute(plan, shortened), after_stops ? Task::stop : Task::start))
    simulation = std::move(shortened);
}

/// This test is much cheaper than reading the cluster state.
bool has_fail_count(const cib::Document& document) {
  for (const auto state : document.section("status").children("node_state"))
    for (const auto set : state.child("transient_attributes").children())
      for (const auto pair : set.children())
        if (std::string_view(pair.attribute("name").value()).starts_with("fail-count-")) return true;
  return false;
}

/// With replication, ocf:heartbeat:pgsql stops a primary to demote it. If the clone has a replica at that time, the
/// agent leaves a lock file, and each later start on that node fails.
bool locks_former_primary(const Plan& plan, const scheduler::Action& action) {
  if (action.task != Task::demote) return false;
  const auto& resource = plan.resources[action.resource];
  const auto is_replicated = [](const auto& one) { return one.first == "rep_mode" && one.second.ends_with("sync"); };
  const auto is_replica = [&](const scheduler::Placement& one) {
    return plan.resources[one.resource].name == resource.name && one.from != scheduler::no_entry && !one.was_promoted;
  };
  return resource.provider == "heartbeat" && resource.type == "pgsql" &&
         std::ranges::any_of(scheduler::attributes_of(plan, action), is_replicated) &&
         std::ranges::any_of(plan.placements, is_replica);
}

std::string list_of(const std::set<std::string>& names) { return join(std::vector(names.begin(), names.end()), ", "); }

/// For each resource, the node that gets a promotion score.
using PromotionScores = std::map<std::string, std::string>;

class Predictor {
 public:
  Predictor(const cib::Document& document, const Conditions& conditions, Replanning replanning)
      : before_(document),
        conditions_(conditions),
        replanning_(replanning),
        rule_(document, conditions),
        defects_(document, conditions.now),
        members_(members_of(document)),
        had_quorum_(rule_.has_quorum(members_)),
        time_(conditions.now.at),
        result_{document.clone()} {
    if (has_fail_count(document)) failed_earlier_ = failed_devices(read());
    options_.holds = conditions.holds;
    options_.is_saved = conditions.is_saved;
    options_.utc_offset = conditions.now.utc_offset;
    // Only the DC has a hold for a fence that keeps failing, but every node has the fencing history.
    for (const auto& [node, reason] : conditions.failed_fences)
      if (!members_.contains(node))
        options_.holds->fencing_blockers.try_emplace(node,
                                                     model::FencingBlocker{msg::forecast::last_fence_failed(reason)});
  }

  Status apply(const SimulatedEvent& event) {
    const bool is_fence = event.kind == EventKind::fence || event.kind == EventKind::confirm;
    const auto node = is_fence ? resolve_node(document(), event.subject, conditions_.now) : std::string();
    if (!node) return pass(node.error());
    if (event.kind == EventKind::fence)
      if (auto problem = fencing_problem(document(), read(), *node, failed_earlier_); !problem.empty()) {
        result_.descriptions.push_back(msg::forecast::event_fence(*node));
        result_.unfenced.emplace(*node, std::move(problem));
        return {};
      }
    auto description = apply_event(document(), event, conditions_.now, &result_.other_warnings);
    if (!description) return pass(description.error());
    result_.descriptions.push_back(std::move(*description));
    if (event.kind == EventKind::start) arm_watchdogs_of_new_members(document(), conditions_.config.get(), time_);
    if (is_fence) result_.fenced.insert(*node);
    return {};
  }

  void assume(const PromotionScores& scores) {
    for (const auto& [resource, node] : scores)
      StatusWriter(document().root(), time_).set_transient(node, "master-" + resource, "1");
  }

  Forecast run() && {
    const auto limit = base_transition_limit + transitions_per_node * members_.size();
    while (!result_.is_stable && result_.transitions.size() < limit) result_.is_stable = !step();
    if (!result_.is_stable) summarize(read());
    return std::move(result_);
  }

 private:
  cib::Document& document() { return result_.document; }
  [[nodiscard]] ClusterState read() const {
    return scheduler::read_cluster_state(result_.document, time_, conditions_.now.utc_offset);
  }

  /// Simulates one transition or one reset of nodes. Returns false if the cluster is idle.
  bool step() {
    count_votes();
    const auto cluster = read();
    if (!failed_devices_) failed_devices_ = failed_devices(cluster);
    auto plan = plan_for(cluster);
    auto simulation = outcomes_of(plan, cluster);
    if (replanning_ != Replanning::after_transition) end_early(plan, replanning_, simulation);
    // The first plan shows what delays an action now. Those holds end by themselves, so the later plans omit them.
    const bool had_temporary_holds = !std::exchange(options_.skip_temporary_holds, true) && !plan.holds.empty();
    options_.holds = lasting_holds(options_.holds.value_or(model::Holds()));
    if (has_work(plan, simulation)) {
      lock_resources(cluster);
      // `cluster` points into the document, so it must not be used from here on.
      execute(std::move(plan), simulation);
      return true;
    }
    if (had_temporary_holds) {
      result_.transitions.push_back({std::move(plan), {}});
      return true;
    }
    if (finish_shutdown(cluster) || reset_nodes(cluster)) return true;
    if (!repeats_fence(plan, cluster) && unlock_resources(cluster)) return true;
    note_blocked_fences(plan);
    result_.last_plan = std::move(plan);
    summarize(cluster);
    return false;
  }

  void count_votes() {
    auto members = members_of(document());
    if (members == members_) return;
    members_ = std::move(members);
    attributes_.note_membership_change();
    // The DC is fenced last, so a lost node must not remain the DC.
    const auto status = document().section("status");
    auto dc = document().root().attribute("dc-uuid");
    if (!members_.empty() &&
        !members_.contains(status.find_child_by_attribute("id", dc.value()).attribute("uname").value()))
      dc.set_value(status.find_child_by_attribute("uname", members_.begin()->c_str()).attribute("id").value());
    inject_quorum(document(), rule_.has_quorum(members_));
  }

  /// Follows the controller, which decides from the same exemptions whether a DC plans without quorum.
  [[nodiscard]] QuorumLoss effect_without_quorum(const ClusterState& cluster) const {
    const bool is_undecided = !rule_.has_tie_breaker();
    if (cluster.options.no_quorum == scheduler::QuorumPolicy::ignore ||
        cib::are_all_exempt_from_quorum(result_.document, is_undecided))
      return QuorumLoss::ignored;
    if (cluster.options.no_quorum == scheduler::QuorumPolicy::freeze) return QuorumLoss::freezes;
    return cib::resources_exempt_from_quorum(result_.document, is_undecided).empty() ? QuorumLoss::stops_all
                                                                                     : QuorumLoss::stops_some;
  }

  Plan plan_for(const ClusterState& cluster) {
    if (!cluster.quorum && effect_without_quorum(cluster) == QuorumLoss::stops_all) return plan_local_stops(cluster);
    auto plan = scheduler::plan(document(), cluster, options_);
    return block_failing_fences(plan, cluster) ? scheduler::plan(document(), cluster, options_) : std::move(plan);
  }

  /// Without quorum no DC plans. Each node stops its resources, and waits neither for a fence nor for the other nodes.
  Plan plan_local_stops(const ClusterState& cluster) {
    const auto alone = document().clone();
    StatusWriter writer(alone.root(), time_);
    for (const auto& node : cluster.nodes)
      if (!node.online && node.kind == scheduler::NodeKind::cluster) writer.set_down(node.name);
    // Not even an unmanaged dependent holds up a local stop, because other nodes may be about to start the resource.
    for (const auto& history : cluster.histories)
      if (history.instance && is_active(history.role) && !is_managed(cluster, *history.instance) &&
          cluster.nodes[history.node].online) {
        writer.delete_history(cluster.nodes[history.node].name, history.name);
        writer.write(cluster.nodes[history.node].name, stop_of(cluster, history));
      }
    auto state = scheduler::read_cluster_state(alone, time_, conditions_.now.utc_offset);
    state.options.no_quorum = scheduler::QuorumPolicy::stop;
    for (auto& resource : state.resources)
      resource.options.requires_ = std::max(resource.options.requires_, scheduler::Requires::quorum);
    return scheduler::plan(alone, state, options_);
  }

  /// Adds a hold for each planned fence that would fail. Returns whether there is one.
  bool block_failing_fences(const Plan& plan, const ClusterState& cluster) {
    bool has_new_hold = false;
    for (const auto& action : plan.actions) {
      if (action.task != Task::fence || !action.runnable || action.because.why == scheduler::Why::guest_unclean)
        continue;
      const auto& node = plan.nodes[action.node].name;
      auto problem = fencing_problem(document(), cluster, node, failed_earlier_);
      if (problem.empty() || !options_.holds) continue;
      options_.holds->fencing_blockers[node] = {std::move(problem), msg::controller::confirm_fence_advice(node)};
      has_new_hold = true;
    }
    return has_new_hold;
  }

  /// Returns whether the DC keeps retrying a fence that fails. The cluster does not become idle then.
  [[nodiscard]] bool repeats_fence(const Plan& plan, const ClusterState& cluster) const {
    if (!cluster.options.score("stonith-max-attempts").is_plus_infinity()) return false;
    return std::ranges::any_of(plan.actions, [&](const scheduler::Action& action) {
      return action.task == Task::fence && options_.holds &&
             options_.holds->fencing_blockers.contains(plan.nodes[action.node].name);
    });
  }

  void note_blocked_fences(const Plan& plan) {
    for (const auto& action : plan.actions)
      if (action.task == Task::fence && !action.runnable)
        result_.unfenced.try_emplace(plan.nodes[action.node].name, scheduler::reason_message(plan, action));
  }

  /// Decides which starts fail because of a known defect.
  [[nodiscard]] SimulationOptions outcomes_of(const Plan& plan, const ClusterState& cluster) const {
    SimulationOptions simulation;
    simulation.mark_nodes_down = true;
    for (scheduler::ActionId id = 0; id < plan.actions.size(); ++id) {
      const auto& action = plan.actions[id];
      // A device that has failed on the other nodes would also fail on one that joins.
      if (action.task == Task::start && failed_devices_->contains(plan.resources[action.resource].name) &&
          plan.pace.start_failure_is_fatal)
        simulation.fail_counts[id] = model::Score::infinity;
      const auto defect = defect_of(plan, action);
      if (!defect || !defect->start_fails) continue;
      // A start that is retried on the same node fails again, however often that happens.
      if (is_known(*defect))
        simulation.skipped.insert(id);
      else
        simulation.fail_counts[id] = final_fail_count(plan, cluster, defect->resource);
    }
    return simulation;
  }

  /// Returns the fail count at which the cluster gives up on the node, or 1 if it never does.
  static int final_fail_count(const Plan& plan, const ClusterState& cluster, const std::string& primitive) {
    if (plan.pace.start_failure_is_fatal) return model::Score::infinity;
    const auto resource = find_resource(cluster, primitive);
    const auto threshold = resource ? cluster.resources[*resource].options.migration_threshold.value : 0;
    return threshold > 0 && threshold < model::Score::infinity ? threshold : 1;
  }

  [[nodiscard]] std::optional<Defect> defect_of(const Plan& plan, const scheduler::Action& action) const {
    if (!action.runnable ||
        (action.task != Task::start && action.task != Task::migrate_from && action.task != Task::promote))
      return std::nullopt;
    const auto primitive = model::primitive_id(plan.resources[action.resource].name);
    const auto& node = plan.nodes[action.node].name;
    auto judgment = defects_.find(primitive, node);
    if (!judgment) return std::nullopt;
    return Defect{std::string(primitive), node, std::move(judgment->reason),
                  judgment->start_fails && action.task == Task::start};
  }

  [[nodiscard]] bool is_known(const Defect& defect) const {
    return std::ranges::any_of(
        result_.defects, [&](const Defect& one) { return one.resource == defect.resource && one.node == defect.node; });
  }

  static bool has_work(const Plan& plan, const SimulationOptions& simulation) {
    return std::ranges::any_of(actions_to_execute(plan, simulation),
                               [&](scheduler::ActionId id) { return plan.actions[id].task != Task::milestone; });
  }

  /// With shutdown-lock, the controller locks each resource that a shutdown stops. Clones and fence devices are exempt.
  void lock_resources(const ClusterState& cluster) {
    if (!cluster.options.is_on("shutdown-lock")) return;
    StatusWriter writer(document().root(), time_);
    for (const auto& instance : cluster.instances) {
      if (instance.active.size() != 1 || cluster.resources[instance.resource].is_fence_device() ||
          enclosing_clone(cluster, instance.resource))
        continue;
      const auto& node = cluster.nodes[cluster.histories[instance.active.front()].node];
      if (node.shutdown && node.online) writer.lock(node.name, instance.history_name);
    }
  }

  /// In an idle cluster, the controller removes the locks of each node that has returned. Returns whether one had any.
  bool unlock_resources(const ClusterState& cluster) {
    if (!cluster.options.is_on("shutdown-lock")) return false;
    StatusWriter writer(document().root(), time_);
    return std::ranges::any_of(cluster.nodes, [&](const auto& node) {
      return node.kind == scheduler::NodeKind::cluster && node.online && !node.shutdown && writer.unlock(node.name);
    });
  }

  void execute(Plan plan, const SimulationOptions& simulation) {
    auto executed = simulate_plan(document(), plan, time_, simulation).executed;
    std::set<std::uint32_t> promotable;
    for (const auto& placement : plan.placements)
      if (placement.promotable) promotable.insert(placement.resource);
    std::set<std::pair<std::uint32_t, std::uint32_t>> stopped;
    for (const auto id : executed) {
      const auto& action = plan.actions[id];
      if (action.task == Task::stop && promotable.contains(action.resource))
        stopped.emplace(action.resource, action.node);
      if (action.task == Task::start) stopped.erase({action.resource, action.node});
      if (action.task == Task::fence && action.because.why != scheduler::Why::guest_unclean)
        result_.fenced.insert(plan.nodes[action.node].name);
      if (action.task == Task::start && promotable.contains(action.resource) && !simulation.fail_counts.contains(id))
        result_.open_promotions.emplace(model::primitive_id(plan.resources[action.resource].name));
      if (locks_former_primary(plan, action))
        ban_former_primary(plan.resources[action.resource].name, plan.nodes[action.node].name);
      if (auto defect = defect_of(plan, action); defect && !is_known(*defect))
        result_.defects.push_back(std::move(*defect));
    }
    // An agent deletes its promotion score when it stops an instance. After a restart, the old score is the best guess.
    StatusWriter writer(document().root(), time_);
    for (const auto& [resource, node] : stopped)
      writer.remove_transient(plan.nodes[node].name, "master-" + plan.resources[resource].name);
    result_.transitions.push_back({std::move(plan), std::move(executed)});
    attributes_.apply(result_.transitions.back(), document(), time_);
    ++time_.seconds;  // the results of the next transition must have a later timestamp
  }

  /// Records the start that would fail, so that the next plan stops the instance.
  void ban_former_primary(const std::string& resource, const std::string& node) {
    result_.stopped_primaries.emplace(resource, node);
    StatusWriter(document().root(), time_).count_failure(node, resource, "start_0", model::Score::infinity);
  }

  /// A node whose shutdown the DC cannot complete stops its managed resources itself, and leaves.
  bool finish_shutdown(const ClusterState& cluster) {
    const auto node = std::ranges::find_if(cluster.nodes, [](const scheduler::Node& one) {
      return one.kind == scheduler::NodeKind::cluster && one.online && one.shutdown;
    });
    if (node == cluster.nodes.end()) return false;
    const std::string name(node->name);
    std::vector<OperationResult> stops;
    for (const auto& history : cluster.histories)
      if (&cluster.nodes[history.node] == &*node && is_active(history.role) && history.instance &&
          is_managed(cluster, *history.instance))
        stops.push_back(stop_of(cluster, history));
    StatusWriter writer(document().root(), time_);
    for (const auto& stop : stops) writer.write(name, stop);
    // The DC receives the results, and plans again, before the node leaves.
    if (stops.empty()) writer.set_stopped(name);
    return true;
  }

  bool reset_nodes(const ClusterState& cluster) {
    // With two nodes, a node's own vote is never a proof for its watchdog.
    const bool has_voters = cluster.quorum && (!rule_.is_two_node() || members_.size() > 1);
    const auto nodes = resetting_nodes(document(), cluster, has_voters);
    for (const auto& node : nodes) {
      result_.reset.insert(node);
      (void)inject_node_event(document(), node, NodeEvent::fail, time_);
    }
    return !nodes.empty();
  }

  void summarize(const ClusterState& cluster) {
    result_.running = running_in(cluster);
    result_.positions = effective_positions(cluster);
    result_.open_rules = attributes_.open_rules(before_, cluster);
    for (const auto& id : result_.open_promotions) {
      const auto index = find_resource(cluster, id);
      auto others = index ? with_dependents(cluster, {*index}) : std::set<std::string>();
      others.erase(id);
      if (!others.empty()) result_.other_warnings.push_back(msg::prediction::promotion_dependents(list_of(others), id));
    }
    for (auto& warning : stranding_warnings(before_, routed_address_moves(before_, result_.running)))
      result_.other_warnings.push_back(std::move(warning));
    result_.has_quorum = cluster.quorum;
    result_.needs_arbiter = !cluster.quorum && rule_.needs_arbiter(members_);
    // A cluster whose last node has stopped has not lost quorum in any sense that matters.
    if (had_quorum_ && !cluster.quorum && (!members_.empty() || !result_.reset.empty()))
      result_.quorum_loss = effect_without_quorum(cluster);
  }

  const cib::Document& before_;
  const Conditions& conditions_;
  Replanning replanning_;
  QuorumRule rule_;
  KnownDefects defects_;
  AgentAttributes attributes_;
  DeviceIds failed_earlier_;                 ///< before the events
  std::optional<DeviceIds> failed_devices_;  ///< as they were before the first transition
  Members members_;
  bool had_quorum_;
  WallTime time_;
  scheduler::PlanOptions options_;
  Forecast result_;
};

Result<Forecast> run_events(const cib::Document& document, const Conditions& conditions,
                            const std::vector<SimulatedEvent>& events, Replanning replanning,
                            const PromotionScores& scores = {}) {
  Predictor predictor(document, conditions, replanning);
  for (const auto& event : events)
    if (auto applied = predictor.apply(event); !applied) return pass(applied.error());
  predictor.assume(scores);
  return std::move(predictor).run();
}

bool can_end_early(const Forecast& forecast, Replanning replanning) {
  if (replanning == Replanning::after_failures) return !forecast.defects.empty();
  return std::ranges::any_of(forecast.transitions, [](const SimulatedTransition& one) {
    return has_task(one.plan, one.executed, Task::stop) && has_task(one.plan, one.executed, Task::start);
  });
}

bool is_return_of_unfenced_node(const cib::Document& document, const SimulatedEvent& event, LocalTime now) {
  if (event.kind != EventKind::start) return false;
  const auto cluster = scheduler::read_cluster_state(document, now.at, now.utc_offset);
  const auto node = find_node(cluster, resolve_node(document, event.subject, now).value_or(""));
  return node && cluster.options.fencing && cluster.nodes[*node].unclean;
}

/// Records the nodes that another order of events gives to the resources.
void add_alternatives(const Result<Forecast>& other, Forecast& result) {
  if (!other || !other->is_stable) return;
  for (const auto& [resource, nodes] : other->running)
    if (const auto first = result.running.find(resource); first != result.running.end())
      for (const auto& node : nodes.active)
        if (!first->second.active.contains(node)) result.open_placements[resource].insert(node);
}

/// A clone that starts without a promotion score has no primary in the forecast. Its agent can set a score before the
/// other resources have started, and the load of the primary's dependents then changes their placement.
void add_early_promotions(const cib::Document& document, const Conditions& conditions,
                          const std::vector<SimulatedEvent>& events, Forecast& result) {
  std::map<std::string, PromotionScores> by_node;
  for (const auto& [resource, nodes] : result.running)
    if (result.open_promotions.contains(resource) && nodes.promoted.empty())
      for (const auto& node : nodes.active) by_node[node].emplace(resource, node);
  for (const auto& [node, scores] : by_node)
    add_alternatives(run_events(document, conditions, events, Replanning::after_transition, scores), result);
}

}  // namespace

Result<Forecast> predict(const cib::Document& document, const Conditions& conditions,
                         const std::vector<SimulatedEvent>& events, Timing timing) {
  auto result = run_events(document, conditions, events, Replanning::after_transition);
  if (!result || timing == Timing::ignore) return result;
  // A stopped resource has no stickiness and adds no load. If the DC plans again between a stop and the start, it can
  // therefore choose another node. The user must learn that from the forecast.
  for (const auto replanning : {Replanning::after_stops, Replanning::after_failures})
    if (can_end_early(*result, replanning))
      add_alternatives(run_events(document, conditions, events, replanning), *result);
  add_early_promotions(document, conditions, events, *result);
  // A node that returns while it is being fenced becomes eligible only after the other nodes have begun the recovery.
  if (events.size() == 1 && is_return_of_unfenced_node(document, events.front(), conditions.now)) {
    const auto run = [&](const cib::Document& from, EventKind kind) {
      return run_events(from, conditions, {{kind, events.front().subject}}, Replanning::after_transition);
    };
    if (const auto recovered = run(document, EventKind::confirm))
      add_alternatives(run(recovered->document, EventKind::start), *result);
  }
  return result;
}

std::vector<UserMessage> warnings_of(const Forecast& forecast) {
  namespace text = msg::forecast;
  std::vector<UserMessage> all;
  if (forecast.quorum_loss == QuorumLoss::stops_all) all.push_back(text::quorum_loss_stops_all());
  if (forecast.quorum_loss == QuorumLoss::stops_some) all.push_back(text::quorum_loss_stops_some());
  if (forecast.quorum_loss == QuorumLoss::freezes) all.push_back(text::quorum_loss_freezes());
  for (const auto& node : forecast.reset) all.push_back(text::node_resets(node));
  for (const auto& [node, reason] : forecast.unfenced) all.push_back(text::fence_fails(node, reason));
  for (const auto& defect : forecast.defects)
    all.push_back(
        (defect.start_fails ? text::start_fails : text::start_may_fail)(defect.resource, defect.node, defect.reason));
  for (const auto& [resource, node] : forecast.stopped_primaries)
    all.push_back(msg::prediction::primary_stays_stopped(resource, node));
  for (const auto& [attribute, resources] : forecast.open_rules)
    all.push_back(msg::prediction::rule_open(list_of(resources), attribute));
  for (const auto& resource : forecast.open_promotions) all.push_back(text::promotion_open(resource));
  all.insert(all.end(), forecast.other_warnings.begin(), forecast.other_warnings.end());
  for (const auto& [resource, nodes] : forecast.open_placements)
    all.push_back(text::placement_open(resource, list_of(nodes)));
  return all;
}

}  // namespace relevo::forecast

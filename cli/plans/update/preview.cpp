// Takes a copy of the CIB through the standby of each node, and makes the choices of step() on the way.
#include "cli/plans/update/preview.hpp"

#include "cli/plans/update/step.hpp"
#include "common/message/codes/prediction.hpp"
#include "resmgr/forecast/forecast.hpp"
#include "resmgr/forecast/status_writer.hpp"
#include "resmgr/scheduler/scores/instance_scores.hpp"

namespace relevo::cli::update {
namespace {

/// A cluster in which each event follows when the previous one has had all its effects.
///
/// A single forecast cannot know the promotion score of an instance that starts. An update waits until the replicas
/// have their scores again. This class therefore assumes the present scores, and gives that of the primary to whichever
/// node is promoted.
class SimulatedCluster {
 public:
  SimulatedCluster(const cib::Document& document, const forecast::Conditions& conditions)
      : document_(document.clone()), conditions_(conditions) {
    const auto cluster = scheduler::read_cluster_state(document, conditions.now.at, conditions.now.utc_offset);
    running_ = forecast::running_in(cluster);
    for (const auto index : cluster.instances.indexes()) {
      const auto& instance = cluster.instances[index];
      for (const auto history : instance.active) {
        const auto node = cluster.histories[history].node;
        if (const auto score = positive_agent_score(cluster, index, node); score.value > 0)
          scores_[std::string(cluster.resources[instance.resource].id)][std::string(cluster.nodes[node].name)] =
              score.value;
      }
    }
  }

  [[nodiscard]] const cib::Document& document() const { return document_; }
  [[nodiscard]] const forecast::Running& running() const { return running_; }

  /// Applies the events, and continues until the cluster is idle.
  Status apply(const std::vector<forecast::SimulatedEvent>& events) {
    const auto done = run(events);
    // The scores of the instances that have just started can cause a promotion.
    return done && !scores_.empty() ? run({}) : done;
  }

 private:
  Status run(const std::vector<forecast::SimulatedEvent>& events) {
    auto outcome = forecast::predict(document_, conditions_, events, forecast::Timing::ignore);
    if (!outcome) return pass(outcome.error());
    document_ = std::move(outcome->document);
    forecast::StatusWriter writer(document_.root(), conditions_.now.at);
    for (auto& [id, scores] : scores_) {
      const auto after = outcome->running.find(id);
      if (after == outcome->running.end()) continue;
      exchange_scores(running_[id].promoted, after->second.promoted, scores);
      for (const auto& [node, score] : scores)
        if (after->second.active.contains(node)) writer.set_transient(node, "master-" + id, std::to_string(score));
    }
    running_ = std::move(outcome->running);
    return {};
  }

  static void exchange_scores(const std::set<std::string>& before, const std::set<std::string>& after,
                              std::map<std::string, int>& scores) {
    const auto demoted = std::ranges::find_if(before, [&](const auto& node) { return !after.contains(node); });
    const auto promoted = std::ranges::find_if(after, [&](const auto& node) { return !before.contains(node); });
    if (demoted != before.end() && promoted != after.end()) std::swap(scores[*demoted], scores[*promoted]);
  }

  cib::Document document_;
  const forecast::Conditions& conditions_;
  forecast::Running running_;
  std::map<std::string, std::map<std::string, int>> scores_;  ///< by primitive and node
};

/// Returns what happens to a node after its command.
std::vector<forecast::SimulatedEvent> return_events(const NodePreview& node, const ClusterFacts& facts, Reboot reboot) {
  std::vector<forecast::SimulatedEvent> events;
  // A reboot clears the fail counts of the node. With Reboot::automatic, the preview cannot predict a reboot.
  for (const auto& failure : facts.failures)
    if (reboot == Reboot::always && failure.node == node.node && facts.services.contains(failure.resource))
      events.push_back({forecast::EventKind::cleanup, failure.resource + "@" + failure.node});
  if (!node.stays_in_standby) events.push_back({forecast::EventKind::unstandby, node.node});
  return events;
}

}  // namespace

Result<std::vector<NodePreview>> preview_update(const cib::Document& document, const forecast::Conditions& conditions,
                                                Run run) {
  const bool may_stop = run.reboot != Reboot::never;
  const auto present = read_facts(document, conditions);
  SimulatedCluster cluster(document, conditions);
  std::vector<NodePreview> nodes;
  while (true) {
    const auto facts = read_facts(cluster.document(), conditions);
    const auto order = update_order(run, facts);
    if (order.empty()) return nodes;
    const auto& name = order.front();
    run.nodes[name].next = Phase::done;
    auto drain = facts.assess(name, may_stop);
    if (!drain.refusal.empty()) {
      // The forecast of the earlier steps assumes how agents behave, and the update checks each node again.
      // The command therefore refuses to start only if the check also fails on the current state.
      if (auto refusal = present.assess(name, may_stop).refusal; !refusal.empty()) return fail(std::move(refusal));
      drain.warnings.push_back(msg::prediction::update_may_stop(name, drain.refusal));
    }
    NodePreview node{name, std::move(drain.moves), {}, facts.nodes.at(name).is_standby, std::move(drain.warnings)};
    if (const auto done = cluster.apply({{forecast::EventKind::standby, name}}); !done) return pass(done.error());
    const auto drained = only_services(cluster.running(), facts.services);
    if (const auto done = cluster.apply(return_events(node, facts, run.reboot)); !done) return pass(done.error());
    node.returns = moves_between(drained, cluster.running());
    nodes.push_back(std::move(node));
  }
}

}  // namespace relevo::cli::update

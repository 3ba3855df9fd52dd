// Simulates node failures with the scheduler, and estimates downtime from the event and operation histories.
#include "cli/hostd/api/forecast.hpp"

#include <algorithm>
#include <map>

#include "common/base/text.hpp"
#include "common/xml/tree.hpp"
#include "resmgr/cib/properties.hpp"
#include "resmgr/explain/simulate.hpp"
#include "resmgr/explain/simulated_event.hpp"
#include "resmgr/history/node_history.hpp"
#include "resmgr/planner/planner.hpp"
#include "resmgr/scheduler/input/cluster_state.hpp"

namespace relevo::cli::hostd::api {
namespace {

/// Maps each resource to the node on which it runs or is promoted. Omits a resource that is stopped, is only
/// unpromoted, or runs on several nodes, because it depends on no single node.
std::map<std::string, std::string> active_nodes(const cib::Document& document, LocalTime now) {
  const auto cluster = scheduler::read_cluster_state(document, now.at, now.utc_offset);
  std::map<std::string_view, std::vector<std::string_view>> candidates;
  for (const auto& instance : cluster.instances)
    for (const auto at : instance.active) {
      const auto& record = cluster.histories[at];
      if (record.role == scheduler::Role::promoted || !cluster.resources[instance.resource].clone.promotable)
        candidates[instance.history_name].push_back(cluster.nodes[record.node].name);
    }
  std::map<std::string, std::string> active;
  for (const auto& [resource, nodes] : candidates)
    if (nodes.size() == 1) active.emplace(resource, nodes.front());
  return active;
}

}  // namespace

std::vector<FailoverTarget> forecast(const cib::Document& document, LocalTime now) {
  const auto current = active_nodes(document, now);
  std::vector<std::string> nodes;
  for (const auto& [resource, node] : current)
    if (std::find(nodes.begin(), nodes.end(), node) == nodes.end()) nodes.push_back(node);
  std::vector<FailoverTarget> targets;
  for (const auto& node : nodes) {
    auto simulated = document.clone();
    if (!relevo::explain::apply_event(simulated, {relevo::explain::EventKind::kill, node}, now)) continue;
    const auto stable = relevo::explain::simulate_until_stable(simulated, now);
    if (!stable) continue;
    const auto after_failure = active_nodes(stable->document, now);
    for (const auto& [resource, active_node] : current) {
      if (active_node != node) continue;
      const auto next = after_failure.find(resource);
      // A resource can remain on the failed node: while that node is not fenced, it is not started elsewhere.
      const bool moves = next != after_failure.end() && next->second != node;
      targets.push_back({resource, node, moves ? next->second : std::string()});
    }
  }
  return targets;
}

std::map<std::string, std::string> planned_moves(const cib::Document& document, LocalTime now) {
  planner::PlanOptions options;
  options.utc_offset = now.utc_offset;
  const auto plan = planner::plan(document, now.at, options);
  std::map<std::string, std::string> moves;
  if (plan)
    for (const auto& one : plan->placements)
      if (!one.to.empty() && one.from != one.to) moves.emplace(one.resource, one.to);
  return moves;
}

DowntimeEstimator::DowntimeEstimator(const cib::Document& document, const std::vector<Move>& moves,
                                     Duration detection_delay)
    : wait_ms_(to_ms(detection_delay + cib::duration_option(document, "relevo-guard-time"))) {
  for (const auto& move : moves)
    if (move.is_typical)
      (move.stop ? timings_[move.resource].move_ms : timings_[move.resource].failover_ms) = move.downtime_ms;
  for (const auto& state : document.section("status").children("node_state"))
    for (const auto record : op_history::NodeHistory(state).resources()) {
      auto& timings = timings_[std::string(record.id())];
      for (const auto entry : record.entries()) {
        if ((entry.task() != "start" && entry.task() != "stop") || !entry.has_rc(model::ocf_ok)) continue;
        auto& last = entry.task() == "start" ? timings.start : timings.stop;
        const auto when = entry.changed_at().value_or(WallTime{}).seconds;
        if (when > last.at) last = {when, entry.exec_time().value_or(std::chrono::milliseconds{}).count()};
      }
    }
}

std::int64_t DowntimeEstimator::ms(const std::string& resource, bool is_failure) const {
  const auto found = timings_.find(resource);
  if (found == timings_.end()) return 0;
  const auto& timings = found->second;
  if (const auto measured = is_failure ? timings.failover_ms : timings.move_ms; measured > 0) return measured;
  return timings.start.at < 0 ? 0 : timings.start.ms + (is_failure ? wait_ms_ : timings.stop.ms);
}

}  // namespace relevo::cli::hostd::api

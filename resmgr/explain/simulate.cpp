// Alternates planning and simulated execution until the cluster is stable, and summarizes where resources run.
#include "resmgr/explain/simulate.hpp"

#include <algorithm>
#include <functional>
#include <iterator>
#include <map>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "resmgr/explain/text.hpp"
#include "resmgr/scheduler/scheduler.hpp"

namespace relevo::explain {
namespace {

using namespace scheduler;

bool has_runnable_actions(const Plan& plan) {
  return std::any_of(plan.actions.begin(), plan.actions.end(),
                     [](const auto& action) { return action.runnable && action.task != Task::milestone; });
}

}  // namespace

Result<SimulationResult> simulate_until_stable(const cib::Document& document, LocalTime now, bool is_saved,
                                               std::size_t max_transitions) {
  SimulationResult result{document.clone(), {}, false};
  PlanOptions plan_options;
  plan_options.skip_temporary_holds = true;
  plan_options.is_saved = is_saved;
  plan_options.utc_offset = now.utc_offset;
  auto time = now.at;
  while (result.transitions.size() < max_transitions) {
    auto plan = scheduler::plan(result.document, time, plan_options);
    if (!plan) return pass(plan.error());
    if (!has_runnable_actions(*plan)) {
      result.is_stable = true;
      return result;
    }
    SimulationOptions options;
    options.mark_nodes_down = true;
    auto simulated = simulate_plan(result.document, *plan, time, options);
    result.transitions.push_back({std::move(*plan), std::move(simulated.executed)});
    ++time.seconds;  // the results of the next round must have a later timestamp
  }
  return result;
}

std::vector<Position> positions(const cib::Document& document, LocalTime now) {
  return positions(read_cluster_state(document, now.at, now.utc_offset));
}

std::vector<Position> positions(const ClusterState& cluster) {
  std::vector<Position> all;
  std::map<std::string_view, std::map<Role, std::vector<std::string_view>, std::greater<>>> where;
  std::vector<std::string_view> order;
  for (const auto& instance : cluster.instances) {
    const auto [found, is_new] = where.try_emplace(instance.history_name);
    if (is_new && (!cluster.resources[instance.resource].orphan || !instance.active.empty()))
      order.push_back(instance.history_name);
    const bool promotable = cluster.resources[instance.resource].clone.promotable;
    for (const auto at : instance.active) {
      const auto& record = cluster.histories[at];
      const auto role = record.role == Role::promoted ? Role::promoted : promotable ? Role::unpromoted : Role::started;
      found->second[role].push_back(cluster.nodes[record.node].name);
    }
  }
  for (const auto name : order) {
    std::string state;
    for (auto& [role, nodes] : where[name]) {
      std::sort(nodes.begin(), nodes.end());
      fmt::format_to(std::back_inserter(state), "{}{} {}", state.empty() ? "" : "; ", role_name(role),
                     fmt::join(nodes, ", "));
    }
    all.push_back({std::string(name), state.empty() ? "Stopped" : state});
  }
  return all;
}

}  // namespace relevo::explain

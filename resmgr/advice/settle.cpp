// Alternates planning and simulated execution until the cluster is stable, and summarizes where resources run.
#include "resmgr/advice/settle.hpp"

#include <algorithm>
#include <functional>
#include <iterator>
#include <map>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "resmgr/advice/words.hpp"
#include "resmgr/scheduler/scheduler.hpp"

namespace relevo::advice {
namespace {

using namespace scheduler;

bool does_something(const Plan& plan) {
  return std::any_of(plan.actions.begin(), plan.actions.end(),
                     [](const auto& action) { return action.runnable && action.task != Task::milestone; });
}

}  // namespace

Result<Settled> settle(const cib::Document& document, LocalTime now, bool is_saved, std::size_t most) {
  Settled result{document.clone(), {}, false};
  PlanOptions how;
  how.is_saved = is_saved;
  how.utc_offset = now.utc_offset;
  auto time = now.at;
  while (result.rounds.size() < most) {
    auto plan = scheduler::plan(result.document, time, how);
    if (!plan) return pass(plan.error());
    if (!does_something(*plan)) {
      result.at_rest = true;
      return result;
    }
    EnactOptions options;
    options.nodes_leave = true;
    auto enacted = enact(result.document, *plan, time, options);
    result.rounds.push_back({std::move(*plan), std::move(enacted.done)});
    ++time.seconds;  // the results of the next round must have a later timestamp
  }
  return result;
}

std::vector<Position> positions(const cib::Document& document, LocalTime now) {
  return positions(read_facts(document, now.at, now.utc_offset));
}

std::vector<Position> positions(const Facts& facts) {
  std::vector<Position> all;
  std::map<std::string_view, std::map<Role, std::vector<std::string_view>, std::greater<>>> where;
  std::vector<std::string_view> order;
  for (const auto& instance : facts.instances) {
    const auto [found, is_new] = where.try_emplace(instance.history_name);
    if (is_new && (!facts.resources[instance.resource].orphan || !instance.active.empty()))
      order.push_back(instance.history_name);
    const bool promotable = facts.resources[instance.resource].copies.promotable;
    for (const auto at : instance.active) {
      const auto& record = facts.records[at];
      const auto role = record.role == Role::promoted ? Role::promoted : promotable ? Role::unpromoted : Role::started;
      found->second[role].push_back(facts.nodes[record.node].name);
    }
  }
  for (const auto name : order) {
    std::string state;
    for (auto& [role, nodes] : where[name]) {
      std::sort(nodes.begin(), nodes.end());
      fmt::format_to(std::back_inserter(state), "{}{} {}", state.empty() ? "" : "; ", role_word(role),
                     fmt::join(nodes, ", "));
    }
    all.push_back({std::string(name), state.empty() ? "Stopped" : state});
  }
  return all;
}

}  // namespace relevo::advice

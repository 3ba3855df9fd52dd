// Converts a plan to a Graph. See graph.hpp.
#include "tests/plan_check/graph.hpp"

#include <utility>

#include <fmt/format.h>

#include "common/message/codes/planner.hpp"

namespace relevo::plan_check {
namespace {

constexpr std::size_t bits_per_word = 64;

std::string task_name(scheduler::Task task) {
  using enum scheduler::Task;
  constexpr std::pair<scheduler::Task, const char*> names[] = {
      {probe, "probe"},     {monitor, "monitor"}, {start, "start"},           {stop, "stop"},
      {promote, "promote"}, {demote, "demote"},   {migrate_to, "migrate_to"}, {migrate_from, "migrate_from"},
      {cancel, "cancel"},   {fence, "fence"},     {unfence, "unfence"}};
  for (const auto& [value, name] : names)
    if (value == task) return name;
  return "other";
}

/// Returns whether a hold only postpones the action. The checker verifies the plan as it runs after the hold has ended.
bool is_postponed(const scheduler::Hold* hold) {
  return hold != nullptr && (hold->kind == scheduler::HoldKind::withheld || hold->kind == scheduler::HoldKind::waiting);
}

bool awaits_absent_node(const scheduler::Hold* hold) {
  return hold != nullptr && hold->remedy.is(msg::planner::confirm_stop_advice);
}

}  // namespace

Graph::Graph(const scheduler::Plan& plan) {
  const auto node = [&](std::uint32_t at) { return at < plan.nodes.size() ? plan.nodes[at].name : std::string(); };
  const auto resource = [&](std::uint32_t at) {
    return at < plan.resources.size() ? plan.resources[at].name : std::string();
  };
  for (const scheduler::Action& action : plan.actions)
    steps_.push_back({task_name(action.task),
                      resource(action.resource),
                      node(action.node),
                      node(action.peer),
                      action.interval.count(),
                      action.runnable || is_postponed(scheduler::find_hold(plan, action)),
                      {action.after.begin(), action.after.end()},
                      awaits_absent_node(scheduler::find_hold(plan, action))});
  for (const scheduler::Placement& placement : plan.placements) {
    const std::string name = resource(placement.resource);
    if (placement.blocked) blocked_.insert(name.substr(0, name.find(':')));
  }
  compute_ancestors();
}

/// A plan lists each action after its prerequisites. An edge that points forward is skipped here and reported by the
/// `graph` rule.
void Graph::compute_ancestors() {
  ancestors_.resize(steps_.size());
  for (StepId id = 0; id < steps_.size(); ++id) {
    std::vector<std::uint64_t>& bits = ancestors_[id];
    bits.resize(id / bits_per_word + 1);
    for (const StepId first : steps_[id].after) {
      if (first >= id) continue;
      bits[first / bits_per_word] |= std::uint64_t{1} << (first % bits_per_word);
      for (std::size_t word = 0; word < ancestors_[first].size(); ++word) bits[word] |= ancestors_[first][word];
    }
  }
}

bool Graph::precedes(StepId first, StepId then) const {
  return first < then && ((ancestors_[then][first / bits_per_word] >> (first % bits_per_word)) & 1U) != 0;
}

std::string describe(const Step& step) { return fmt::format("{} of {} on {}", step.task, step.resource, step.node); }

}  // namespace relevo::plan_check

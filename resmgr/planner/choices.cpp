// Translates the criterion that selected each node into a stable ID from `model::choices`.
#include "resmgr/planner/choices.hpp"

#include <set>

#include "resmgr/model/choice.hpp"

namespace relevo::planner {
namespace {

/// Returns the ID for a criterion. It is empty if the resource stays on its node or no criterion is known.
std::string_view choice_of(scheduler::Decision decision) {
  switch (decision) {
    case scheduler::Decision::only_node:
      return model::only_one_left.id;
    case scheduler::Decision::score:
      return model::highest_score.id;
    case scheduler::Decision::capacity:
      return model::most_room.id;
    case scheduler::Decision::load:
      return model::least_load.id;
    case scheduler::Decision::name:
      return model::first_of_equals.id;
    case scheduler::Decision::none:
    case scheduler::Decision::runs_there:
      break;
  }
  return {};
}

/// Returns the resources whose node is determined by another one: mandatory dependents and the later members of groups.
std::set<scheduler::ResourceIndex> followers_in(const scheduler::Facts& facts) {
  std::set<scheduler::ResourceIndex> followers;
  for (const auto& colocation : facts.colocations)
    if (colocation.score.is_plus_infinity()) followers.insert(colocation.follower);
  for (const auto index : facts.resources.indexes()) {
    const auto& group = facts.resources[index];
    if (group.kind != scheduler::ResourceKind::group) continue;
    bool follows = followers.contains(index);
    for (const auto member : group.children) {
      if (follows) followers.insert(member);
      follows = follows || group.collocated;
    }
  }
  return followers;
}

}  // namespace

void tell_choices(const scheduler::Facts& facts, const scheduler::Plan& decided, Plan& plan) {
  const auto followers = followers_in(facts);
  std::vector<std::string_view> choices(decided.resources.size());
  for (const auto& placement : decided.placements) {
    const auto& instance = facts.instances[scheduler::InstanceIndex(placement.resource)];
    if (instance.name.find(':') != std::string_view::npos) continue;  // Clone instances (`A:0`) get no reason.
    const bool follows =
        placement.decided_by == scheduler::Decision::only_node && followers.contains(instance.resource);
    choices[placement.resource] = follows ? model::with_leader.id : choice_of(placement.decided_by);
  }
  for (Action& action : plan.actions)
    if (const auto& own = decided.actions[action.id]; own.task == scheduler::Task::start)
      action.choice = choices[own.resource];
}

}  // namespace relevo::planner

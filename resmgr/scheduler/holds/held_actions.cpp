// Records holds in the actions and placements of a plan.
#include "resmgr/scheduler/holds/held_actions.hpp"

#include <utility>

namespace relevo::scheduler {

const std::string& node_of_action(const Plan& plan, const Action& action) {
  static const std::string no_node;
  return action.node == no_entry ? no_node : plan.nodes[action.node].name;
}

bool conflicts_with_instance(const Plan& plan, const Action& action, const std::string& other_node,
                             bool other_is_promoted) {
  if (!activates(action.task) || !action.runnable || node_of_action(plan, action) == other_node) return false;
  const PlannedResource& resource = plan.resources[action.resource];
  const bool is_anonymous = resource.instance != resource.name;
  return !is_anonymous || (action.task == Task::promote && other_is_promoted);
}

void hold_action(Plan& plan, Action& action, Hold hold) {
  action.runnable = false;
  action.hold = static_cast<std::uint32_t>(plan.holds.size());
  plan.holds.push_back(std::move(hold));
}

void withhold_activation(Plan& plan, Action& action, const UserMessage& reason, const UserMessage& remedy) {
  hold_action(plan, action, {HoldKind::withheld, reason, remedy});
  // migrate_to already moves the resource, so it must not run ahead of a migrate_from that has to wait.
  if (action.task == Task::migrate_from)
    for (Action& other : plan.actions)
      if (other.task == Task::migrate_to && other.resource == action.resource && other.runnable) {
        other.runnable = false;
        other.hold = action.hold;
      }
  for (Placement& placement : plan.placements)
    if (placement.resource == action.resource) {
      placement.blocked = true;
      placement.hold = action.hold;
    }
}

}  // namespace relevo::scheduler

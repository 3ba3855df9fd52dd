// Counts how often the DC has sent each action, to detect a plan that repeats without progress.
#include "resmgr/controller/dc/repeated_actions.hpp"

#include <algorithm>

#include "common/message/codes/controller.hpp"

namespace relevo::controller {

void RepeatedActions::on_fired(const planner::Action& action) {
  Key key{action.resource, action.node, action.task, {}, action.interval.count()};
  if (action.task == "notify") {
    for (const char* name : {"notify_type", "notify_operation"})
      if (const auto found = action.meta.find(name); found != action.meta.end()) key.notification += found->second;
  } else if (action.task != "monitor") {
    // In a large clone, an instance is legitimately notified once for each of the others. Any real action on the clone
    // is progress, so it resets the notification counts.
    std::erase_if(counts_, [&](const auto& entry) {
      return entry.first.resource == action.resource && entry.first.task == "notify";
    });
  }
  auto& count = counts_[key];
  count = std::min(count + 1, limit);
}

void RepeatedActions::on_failure(const std::string& resource) {
  std::erase_if(counts_, [&](const auto& entry) { return entry.first.resource == resource; });
}

std::optional<UserMessage> RepeatedActions::repeating() const {
  const auto found = std::ranges::find_if(counts_, [](const auto& entry) { return entry.second == limit; });
  if (found == counts_.end()) return std::nullopt;
  return msg::controller::repeated_action(found->first.task, found->first.resource, found->first.node);
}

}  // namespace relevo::controller

// Counts how often the DC has sent each action, to detect a plan that repeats without progress.
#include "resmgr/controller/dc/repeated_actions.hpp"

#include <algorithm>

#include "common/message/codes/controller.hpp"

namespace relevo::controller {

void RepeatedActions::on_fired(const transition::ActionRef& action) {
  Key key{action.resource().name, action.node(), std::string(action.operation()), {}, action->interval.count()};
  if (action->task == scheduler::Task::notify) {
    const auto meta = action.attributes().meta;
    for (const char* name : {"notify_type", "notify_operation"})
      if (const auto found = meta.find(name); found != meta.end()) key.notification += found->second;
  } else if (action.operation() != "monitor") {
    // In a large clone, an instance is legitimately notified once for each of the others. Any real action on the clone
    // is progress, so it resets the notification counts.
    forget(action.resource().name, /*only_notifications=*/true);
  }
  auto& count = counts_[key];
  count = std::min(count + 1, limit);
  if (count == limit) at_limit_.insert(std::move(key));
}

void RepeatedActions::on_failure(const std::string& resource) { forget(resource, /*only_notifications=*/false); }

void RepeatedActions::forget(const std::string& resource, bool only_notifications) {
  auto entry = counts_.lower_bound({resource, {}, {}, {}, 0});
  while (entry != counts_.end() && entry->first.resource == resource) {
    if (only_notifications && entry->first.task != "notify") {
      ++entry;
      continue;
    }
    at_limit_.erase(entry->first);
    entry = counts_.erase(entry);
  }
}

std::optional<UserMessage> RepeatedActions::repeating() const {
  if (at_limit_.empty()) return std::nullopt;
  const Key& first = *at_limit_.begin();
  return msg::controller::repeated_action(first.task, first.resource, first.node);
}

}  // namespace relevo::controller

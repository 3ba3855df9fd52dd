// Detects a plan that repeats without progress: the DC sends the same action again and again and never becomes idle.
//
// The usual cause is an agent that changes an attribute in each call. Each change makes a new plan, which starts with
// the same call. Nothing fails, so nothing else would tell the administrator.
#pragma once

#include <chrono>
#include <compare>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "resmgr/transition/action_ref.hpp"

namespace relevo::controller {

/// Counts the actions that the DC has sent since the cluster was last idle.
class RepeatedActions {
 public:
  /// An action that is sent this often is reported.
  static constexpr int limit = 10;

  /// Counts an action that the DC sends.
  void on_fired(const transition::ActionRef& action);
  /// Forgets a resource's actions. Recovery repeats them, and the status shows the failure.
  void on_failure(const std::string& resource);
  /// Forgets everything, because the cluster is idle or has a new state.
  void clear() { *this = {}; }
  /// Returns one action that has reached the limit, such as "notify of db on node1".
  [[nodiscard]] std::optional<UserMessage> repeating() const;

 private:
  struct Key {
    std::string resource, node, task, notification;
    std::chrono::milliseconds::rep interval = 0;
    auto operator<=>(const Key&) const = default;
  };
  void forget(const std::string& resource, bool only_notifications);

  std::map<Key, int> counts_;
  std::set<Key> at_limit_;
};

}  // namespace relevo::controller

// Builds small plans action by action, for the tests of the transition engine and the controller.
#pragma once

#include <chrono>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "resmgr/scheduler/plan.hpp"

namespace relevo::test {

/// A plan in which each action has table entries of its own.
struct PlanBuilder {
  scheduler::Plan plan;  ///< The plan so far.

  /// Appends an action. `resource` and `node` may be empty. A monitor has an interval of 10 s.
  scheduler::ActionId add(const std::string& resource, scheduler::Task task, const std::string& node,
                          std::vector<scheduler::ActionId> after = {}) {
    scheduler::Action action;
    action.task = task;
    if (!resource.empty()) action.resource = append(plan.resources, {resource, resource, "", "", "", {}, {}});
    if (!node.empty()) action.node = add_node(node);
    if (task == scheduler::Task::monitor) action.interval = std::chrono::seconds(10);
    action.after = std::move(after);
    return append(plan.actions, std::move(action));
  }
  /// Appends a node and returns its index.
  std::uint32_t add_node(const std::string& name) { return append(plan.nodes, {name, name}); }
  /// Appends an attribute set with one pair and returns its index.
  std::uint32_t add_attribute(const std::string& name, const std::string& value) {
    return append(plan.attributes, scheduler::Attributes{std::pair(name, value)});
  }

 private:
  template <class Entry>
  static std::uint32_t append(std::vector<Entry>& table, Entry entry) {
    table.push_back(std::move(entry));
    return static_cast<std::uint32_t>(table.size() - 1);
  }
};

}  // namespace relevo::test

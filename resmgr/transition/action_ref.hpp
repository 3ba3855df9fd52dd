// Refers to one action of a scheduler::Plan, and looks up its names and attributes in the tables of that plan.
// An action can still be running when the next plan arrives, so the reference keeps the tables alive.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <string_view>

#include "resmgr/scheduler/plan.hpp"

namespace relevo::transition {

/// The attributes of an action, in the form in which the executor takes them.
struct AgentAttributes {
  std::map<std::string, std::string> parameters;  ///< The instance attributes.
  std::map<std::string, std::string> meta;        ///< The CRM_meta_* attributes without the prefix.
};

/// A reference to an action. It is cheap to copy, and `->` gives the fields of the scheduler::Action.
class ActionRef {
 public:
  /// Refers to the action `id` of `plan`.
  ActionRef(std::shared_ptr<const scheduler::Plan> plan, scheduler::ActionId id);

  /// Returns the action.
  const scheduler::Action* operator->() const { return action_; }
  /// Returns the index of the action in the plan that the scheduler made.
  [[nodiscard]] scheduler::ActionId id() const { return id_; }
  /// Returns the resource. Its names are empty if the action has none.
  [[nodiscard]] const scheduler::PlannedResource& resource() const { return *resource_; }
  /// Returns the node on which the action runs, or the target of a fence action. The name can be empty.
  [[nodiscard]] const std::string& node() const { return *node_; }
  /// Returns the other node of a live migration, or node() if there is none.
  [[nodiscard]] const std::string& peer() const;
  /// Returns the name of the operation, such as `start`. A probe is a `monitor`.
  [[nodiscard]] std::string_view operation() const { return scheduler::operation_name(action_->task); }
  /// Returns whether the resource is a virtual IP that its node handles without a process.
  [[nodiscard]] bool is_batched() const;
  /// Returns why the action is in the plan.
  [[nodiscard]] UserMessage reason() const { return scheduler::reason_message(*plan_, *action_); }
  /// Builds the attributes from the plan's tables. This is much slower than the other functions.
  [[nodiscard]] AgentAttributes attributes() const;

  /// Copies what the action needs into a plan of its own, so that one slow action does not keep a large plan in memory.
  /// Afterwards the action has no reason and no prerequisites.
  void release_plan();

 private:
  std::shared_ptr<const scheduler::Plan> plan_;
  scheduler::ActionId id_;
  // The engine compares these in its inner loops, so they are looked up once.
  const scheduler::Action* action_;
  const scheduler::PlannedResource* resource_;
  const std::string* node_;
};

}  // namespace relevo::transition

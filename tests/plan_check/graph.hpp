// A plan as the checker sees it: actions by name, and which action must complete before which.
#pragma once

#include <cstddef>
#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "resmgr/scheduler/plan.hpp"

namespace relevo::plan_check {

using StepId = std::size_t;

/// One action of a plan.
struct Step {
  std::string task;      ///< an agent action, or `probe`, `cancel`, `fence`, `unfence`, `other`
  std::string resource;  ///< as the operation history names it
  std::string node;
  std::string peer;  ///< the other node of a live migration
  std::int64_t interval_ms = 0;
  bool runnable = true;
  std::vector<StepId> after;
  bool awaits_absent_node = false;  ///< withheld until an absent node returns, or its resource is confirmed as stopped
};

class Graph {
 public:
  explicit Graph(const scheduler::Plan& plan);

  [[nodiscard]] const std::vector<Step>& steps() const { return steps_; }
  /// Returns true if `first` always completes before `then` begins.
  [[nodiscard]] bool precedes(StepId first, StepId then) const;
  /// Returns true if the plan reports the resource as blocked, with a reason.
  [[nodiscard]] bool is_reported_blocked(const std::string& resource) const { return blocked_.contains(resource); }

 private:
  void compute_ancestors();

  std::vector<Step> steps_;
  std::set<std::string> blocked_;
  std::vector<std::vector<std::uint64_t>> ancestors_;  ///< one bit set for each step
};

/// Returns `start of web on node1`.
[[nodiscard]] std::string describe(const Step& step);

}  // namespace relevo::plan_check

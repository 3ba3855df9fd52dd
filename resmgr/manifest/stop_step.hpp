// The first step of an apply that removes resources. procedure.hpp performs it.
//
// Resources must stop while they are still configured, because orphans stop in any order. A removed resource and a new
// one may also be the same service, and nothing orders the stop of an orphan before a start.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "resmgr/manifest/manifest.hpp"

namespace relevo::manifest {

/// Plans the apply for a CIB.
using Planner = std::function<Result<ApplyPlan>(const cib::Document&)>;

/// Returns the removed resources that are active or could start. Do not send the plan until there are none.
[[nodiscard]] std::vector<std::string> resources_to_stop(const cib::Document& current, const ApplyPlan& plan,
                                                         LocalTime now);

/// Returns whether two plans make the same changes.
[[nodiscard]] bool has_same_differences(const std::vector<Difference>& a, const std::vector<Difference>& b);

/// The step that follows a StopStep.
struct MainStep {
  cib::Document base;  ///< the current CIB without the effect of the first step
  ApplyPlan plan;
  bool has_other_change = false;  ///< an agent has changed the configuration between the steps
};

/// Disables the resources that a plan removes.
class StopStep {
 public:
  /// `plan` must have been derived from `base`.
  static Result<StopStep> make(const cib::Document& base, const ApplyPlan& plan);

  /// Returns the CIB to send.
  [[nodiscard]] const cib::Document& disabled() const { return disabled_; }
  /// Returns `current` with the resources enabled again. Fails if they have been changed since.
  Result<cib::Document> reverted(const cib::Document& current) const;
  /// Plans the main step after the cluster has become idle.
  /// Errors: invalid, if a resource has not stopped; try_again, if another command has changed the configuration.
  Result<MainStep> plan_main_step(const cib::Document& current, const Planner& planner, LocalTime now) const;

 private:
  cib::Document disabled_;
  std::uint64_t base_epoch_ = 0;
  std::string changes_;
  std::vector<std::string> resources_;
  std::vector<Difference> differences_;
};

}  // namespace relevo::manifest

// Predicts the effect of an apply on the running resources.
#pragma once

#include <chrono>
#include <optional>

#include "resmgr/forecast/conditions.hpp"
#include "resmgr/manifest/manifest.hpp"
#include "resmgr/manifest/state/running.hpp"

namespace relevo::manifest {

/// The time from the beginning of a stop or demote to the end of the following start or promote.
struct Downtime {
  std::chrono::milliseconds expected{};  ///< from the durations in the operation history
  std::chrono::milliseconds longest{};   ///< from the timeouts
  bool is_measured = true;               ///< see forecast::Estimate
};

struct Forecast {
  /// If removed resources must stop first: the CIB in which they are disabled, and that CIB after they have stopped.
  std::optional<cib::Document> disabled{}, stopped{};
  cib::Document applied{};                      ///< the CIB just after the main change
  bool is_disruptive = false;                   ///< a resource is stopped or demoted, or a node is fenced
  std::map<std::string, Downtime> downtimes{};  ///< by instance
};

/// Simulates the apply. Fails if a removed resource cannot be stopped, for example because it is unmanaged.
Result<Forecast> forecast(const cib::Document& current, const ApplyPlan& plan, const forecast::Conditions& conditions);

/// Returns the warnings of the plan, and the findings of crm_verify that the change would add.
[[nodiscard]] std::vector<UserMessage> all_warnings(const cib::Document& current, const ApplyPlan& plan, LocalTime now);

/// Returns what must be running for the change to count as successful.
///
/// That is everything that the scheduler would start. It also includes a new, changed or previously running resource
/// that cannot be placed, unless the cause is a disabled resource.
Result<RunningResources> expected_resources(const cib::Document& current, const ApplyPlan& plan,
                                            const forecast::Conditions& conditions);

}  // namespace relevo::manifest

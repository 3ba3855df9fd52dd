// The procedure of an apply: stop the removed resources, apply the manifest, and wait for the result.
// It performs no I/O. `relevo apply` and `PUT config` perform its steps.
#pragma once

#include <chrono>
#include <optional>

#include "resmgr/manifest/state/rollback.hpp"
#include "resmgr/manifest/stop_step.hpp"
#include "resmgr/procedure/step.hpp"
#include "resmgr/temporary/confirmations.hpp"

namespace relevo::manifest {

/// What the caller asks for besides the change.
struct ProcedureOptions {
  std::chrono::seconds limit{};   ///< for removed resources to stop, and for resources to start
  bool live = true;               ///< false for a CIB file, in which nothing runs
  bool wait = false;              ///< wait for all resources to start
  bool wait_for_renamed = false;  ///< wait for the resources that replace a running one
  std::optional<std::chrono::seconds> rollback_after{};
  std::string user{};  ///< the author of a rollback
};

/// Applies one plan that the user has confirmed. A change by anyone else aborts it, unless only state has changed.
class ApplyProcedure final : public procedure::StepMachine {
 public:
  /// The purpose of the current step.
  enum class Phase : std::uint8_t {
    checking,    ///< verify that the plan still holds
    disabling,   ///< disable the resources that the plan removes
    stopping,    ///< wait for them to stop
    applying,    ///< send the manifest
    inspecting,  ///< after an error, read the CIB for `enabling`
    enabling,    ///< enable the disabled resources again
    starting,    ///< wait for the resources to start
    deciding,    ///< wait until the cluster has kept or reverted the change
    finished,
  };

  /// `planner` must have derived `plan` from `base`.
  ApplyProcedure(Planner planner, ProcedureOptions options, cib::Document base, ApplyPlan plan);

  [[nodiscard]] procedure::Step next(const cib::Document& current, const forecast::Conditions& conditions,
                                     const procedure::Outcome& outcome) override;

  [[nodiscard]] Phase phase() const { return phase_; }
  /// Returns the removed resources that had to stop first.
  [[nodiscard]] const std::vector<std::string>& stopped_resources() const { return stopped_; }
  /// Returns whether the cluster has accepted the manifest, and has not reverted it.
  [[nodiscard]] bool is_applied() const { return is_applied_; }
  /// Returns whether the procedure waits for all resources, and not only for renamed ones.
  [[nodiscard]] bool expects_all() const { return options_.wait || options_.rollback_after; }
  /// Returns why the stopped resources could not be enabled again after an error. It is empty in any other case.
  [[nodiscard]] const std::optional<Error>& enable_error() const { return enable_error_; }

 private:
  using Step = procedure::Step;

  Step advance(const Status& outcome, const cib::Document& current, const forecast::Conditions& conditions);
  Step finish(const Status& result);
  Step enter(Phase phase, Step::Kind kind, Duration time = {});
  Step send(Phase phase, const cib::Document& current, const cib::Document& result, LocalTime now);
  /// Returns whether the outcome is a failed guard, and the procedure may read the CIB and try again.
  bool may_retry(const Status& outcome);

  Step after_check(const cib::Document& current, const forecast::Conditions& conditions);
  Step begin_change(const forecast::Conditions& conditions);
  Status expect_resources(const forecast::Conditions& conditions);
  Step after_stop(const cib::Document& current, const forecast::Conditions& conditions);
  Step after_apply(const Status& outcome, LocalTime now);
  Step begin_waiting(LocalTime now);
  Step after_poll(const cib::Document& current, LocalTime now);
  Step judge_resources(const cib::Document& current, LocalTime now);
  /// Begins to enable the disabled resources again. The procedure then fails with `error`.
  Step abandon(const Error& error);
  Step after_inspection(const Status& outcome, const cib::Document& current);
  Step finish_abandoned(const Status& enabled);

  [[nodiscard]] bool is_pending(const cib::Document& current) const;
  [[nodiscard]] cib::Document without_own_rollback(const cib::Document& current) const;

  Planner planner_;
  ProcedureOptions options_;
  cib::Document base_;  ///< the CIB from which `plan_` was derived, and which a rollback restores
  ApplyPlan plan_;
  Phase phase_ = Phase::checking;
  std::optional<StopStep> stop_;
  temporary::Confirmations confirmations_;
  std::vector<std::string> stopped_;
  std::string first_version_;
  RunningResources expected_;
  FailureBaseline baseline_;
  WallTime decision_deadline_{};
  Status failure_;  ///< the error for which the procedure was abandoned
  std::optional<Error> enable_error_;
  std::optional<Step::Kind> kind_;  ///< of the current step; empty before the first one
  int conflicts_ = 0;
  bool has_other_change_ = false;  ///< another change came between the two steps
  bool is_applied_ = false;
};

}  // namespace relevo::manifest

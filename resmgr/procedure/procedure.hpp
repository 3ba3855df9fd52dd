// The step machine behind a restart, a move and a deletion. docs/internals/cib.md lists the rules.
//
// Every procedure has the same sequence:
//
//   1. Commit a temporary edit: a target-role or a location constraint.
//   2. Wait until the cluster is idle, and verify the effect of that edit.
//   3. Commit the final edit, which also removes the temporary one.
//   4. Wait until the cluster is idle, and verify the result. A deletion omits this step.
//
// After a failure, the procedure reverts the temporary edit. If the edit remains, the error names it.
// The procedure also claims that edit, so the cluster knows its owner if the command is killed.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "common/base/local_time.hpp"
#include "common/base/result.hpp"
#include "resmgr/edit/change.hpp"
#include "resmgr/procedure/step.hpp"
#include "resmgr/procedure/temporary_edit.hpp"
#include "resmgr/temporary/claim.hpp"

namespace relevo::procedure {

class Observation;

/// The edits of a procedure in which nothing fails.
struct PlannedEdits {
  Operations temporary;               ///< empty if the resource already has the state that the procedure needs
  Operations final;                   ///< applies to the CIB that `temporary` produces
  std::vector<UserMessage> warnings;  ///< about the final edit
};

/// The rules that differ between the procedures.
class Rules {
 public:
  virtual ~Rules() = default;

  /// Validates the request, and records the state that the procedure starts from. It is called again after a conflict.
  /// Returns nothing if the final edit can be committed at once.
  virtual Result<std::optional<TemporaryEdit>> begin(const Observation& state) = 0;
  /// Returns what the cluster records as the reason for the temporary edit.
  [[nodiscard]] virtual temporary::Purpose purpose() const = 0;
  /// Returns the progress messages for the temporary edit.
  [[nodiscard]] virtual std::vector<UserMessage> begin_messages() const { return {}; }
  /// Verifies that the temporary edit has had its effect.
  [[nodiscard]] virtual Status check_effect(const Observation& state, const TemporaryEdit& temporary) = 0;
  /// Returns the final edit. By default, it only removes the temporary one.
  [[nodiscard]] virtual edit::EditResult final_edit(const cib::Document& document,
                                                    const TemporaryEdit& temporary) const;
  /// Verifies the result, when the cluster is idle after the final edit.
  [[nodiscard]] virtual Status check_result(const Observation& state) const = 0;
  /// Returns whether the final edit deletes resources. Such an edit always has a guard, and it ends the procedure.
  [[nodiscard]] virtual bool deletes_resources() const { return false; }
  /// Returns whether the temporary edit is kept if the cluster does not become idle in time.
  [[nodiscard]] virtual bool keeps_edit_after_timeout() const = 0;
};

/// One run of a procedure. restart.hpp, move.hpp and deletion.hpp create it.
class Procedure final : public StepMachine {
 public:
  /// The number of conflicts with other changes after which a step is no longer repeated with its guard.
  static constexpr int conflict_limit = 50;

  /// Creates a run that has not begun.
  explicit Procedure(std::unique_ptr<Rules> rules);

  /// Validates the request and returns its edits, for a preview. Call it only before next().
  Result<PlannedEdits> planned_edits(const cib::Document& document, LocalTime now);
  [[nodiscard]] Step next(const cib::Document& document, const forecast::Conditions& conditions,
                          const Outcome& outcome) override;

 private:
  Step begin(const cib::Document& document, LocalTime now);
  Step after_temporary_commit(const cib::Document& document, LocalTime now, const Outcome& outcome);
  Step after_first_wait(const cib::Document& document, LocalTime now, const Outcome& outcome);
  Step finish(const Observation& state);
  Step after_final_commit(const cib::Document& document, LocalTime now, const Outcome& outcome);
  Step after_last_wait(const cib::Document& document, LocalTime now, const Outcome& outcome);
  /// Records a failure and reverts the temporary edit. With `waits`, the run then waits until the cluster is idle.
  Step fail_and_revert(const cib::Document& document, Error error, bool waits);
  Step revert(const cib::Document& document);
  Step after_revert(const cib::Document& document, const Outcome& outcome);
  /// Ends the run because the driver cannot read the CIB after a step. The result is a success only if that step has
  /// completed a deletion.
  Status abandon(const Outcome& outcome, const Error& read_error) const;
  /// Records the step as the current one, and returns it.
  Step issue(Step::Kind kind, Step::Stage stage, Operations operations = {});

  std::unique_ptr<Rules> rules_;
  std::optional<Step::Kind> kind_;  ///< of the current step; empty before the first one
  Step::Stage stage_ = Step::Stage::temporary_edit;
  std::optional<TemporaryEdit> temporary_;  ///< empty if the procedure needs none
  int conflicts_ = 0;                       ///< in the current stage
  Error failure_;                           ///< why the run is in the stage `revert`
  bool waits_after_revert_ = false;
};

}  // namespace relevo::procedure

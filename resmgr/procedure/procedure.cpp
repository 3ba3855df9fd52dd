// The sequence of steps that all procedures share, and its rules for conflicts, timeouts and failures.
#include "resmgr/procedure/procedure.hpp"

#include <utility>

#include "common/base/assert.hpp"
#include "common/message/codes/procedure.hpp"
#include "common/message/codes/session.hpp"
#include "resmgr/procedure/observation.hpp"

namespace relevo::procedure {
namespace {

Step failed_step(Error error) { return {.kind = Step::Kind::failed, .error = std::move(error)}; }

Error refusal_of(const edit::EditResult& change) { return {join_messages(change.errors, "\n"), ErrorKind::invalid}; }

}  // namespace

Error Outcome::cause() const {
  if (kind == Kind::interrupted) return Error(msg::procedure::interrupted());
  if (kind == Kind::conflict) return {msg::session::concurrent_change(), ErrorKind::try_again};
  return error;
}

edit::EditResult Rules::final_edit(const cib::Document& document, const TemporaryEdit& temporary) const {
  edit::EditResult change;
  change.add(temporary.removal(document));
  return change;
}

Procedure::Procedure(std::unique_ptr<Rules> rules) : rules_(std::move(rules)) {}

Result<PlannedEdits> Procedure::planned_edits(const cib::Document& document, LocalTime now) {
  RELEVO_ASSERT(!kind_.has_value(), "the procedure has already begun");
  const auto begun = rules_->begin({document, now});
  if (!begun) return pass(begun.error());
  const auto temporary = begun->value_or(TemporaryEdit());
  const auto applied = cib::apply(document, {temporary.operations(), "", "", "", now.at});
  if (!applied) return pass(applied.error());
  auto change = rules_->final_edit(applied->document, temporary);
  if (!change.errors.empty()) return pass(refusal_of(change));
  return PlannedEdits{temporary.operations(), std::move(change.operations), std::move(change.warnings)};
}

Step Procedure::next(const cib::Document& document, const forecast::Conditions& conditions, const Outcome& outcome) {
  if (outcome.read_error) return Step::ending(abandon(outcome, *outcome.read_error));
  const auto now = conditions.now;
  if (!kind_) return begin(document, now);
  if (outcome.kind == Outcome::Kind::conflict) ++conflicts_;
  const bool was_commit = kind_ == Step::Kind::commit;
  if (stage_ == Step::Stage::temporary_edit)
    return was_commit ? after_temporary_commit(document, now, outcome) : after_first_wait(document, now, outcome);
  if (stage_ == Step::Stage::final_edit)
    return was_commit ? after_final_commit(document, now, outcome) : after_last_wait(document, now, outcome);
  return was_commit ? after_revert(document, outcome) : failed_step(failure_);
}

Step Procedure::issue(Step::Kind kind, Step::Stage stage, Operations operations) {
  if (stage != stage_) conflicts_ = 0;
  kind_ = kind;
  stage_ = stage;
  // Each edit depends on what the procedure has read, so it has a guard. But a stream of other changes must not keep a
  // resource stopped. At the limit, the operations that only remove the temporary edit are sent without the guard.
  const auto guard = conflicts_ < conflict_limit ? cib::Guard::configuration : cib::Guard::none;
  return {.kind = kind, .stage = stage, .edit = {std::move(operations), guard}};
}

Step Procedure::begin(const cib::Document& document, LocalTime now) {
  const Observation state(document, now);
  auto begun = rules_->begin(state);
  if (!begun) return failed_step(begun.error());
  temporary_ = std::move(*begun);
  if (!temporary_) return finish(state);
  const auto operations = temporary::with_claim(temporary_->operations(), {rules_->purpose()});
  auto step =
      issue(operations.empty() ? Step::Kind::wait : Step::Kind::commit, Step::Stage::temporary_edit, operations);
  step.info = rules_->begin_messages();
  return step;
}

Step Procedure::after_temporary_commit(const cib::Document& document, LocalTime now, const Outcome& outcome) {
  if (outcome.has_succeeded()) {
    temporary_->note_owners(document);
    return issue(Step::Kind::wait, Step::Stage::temporary_edit);
  }
  if (outcome.kind == Outcome::Kind::conflict && conflicts_ < conflict_limit) return begin(document, now);
  if (!outcome.has_timed_out()) return failed_step(outcome.cause());
  // An edit that this CIB does not show can still be applied later.
  if (temporary_->removal(document).empty())
    return failed_step(temporary_->with_remaining_settings(outcome.error, /*is_certain=*/false));
  return fail_and_revert(document, outcome.error, /*waits=*/false);
}

Step Procedure::after_first_wait(const cib::Document& document, LocalTime now, const Outcome& outcome) {
  if (outcome.has_succeeded()) return finish({document, now});
  if (outcome.kind == Outcome::Kind::failed && rules_->keeps_edit_after_timeout() &&
      !temporary_->removal(document).empty())
    return failed_step(temporary_->with_remaining_settings(outcome.error, /*is_certain=*/true));
  return fail_and_revert(document, outcome.cause(), /*waits=*/false);
}

Step Procedure::finish(const Observation& state) {
  const auto& document = state.document();
  const auto temporary = temporary_.value_or(TemporaryEdit());
  // The revert starts again what the temporary edit has stopped. The run waits for that, so that the next command of
  // a script finds an idle cluster.
  if (const auto effect = rules_->check_effect(state, temporary); !effect)
    return fail_and_revert(document, effect.error(), /*waits=*/true);
  auto change = rules_->final_edit(document, temporary);
  if (!change.errors.empty()) return fail_and_revert(document, refusal_of(change), /*waits=*/true);
  // Another client has already made the final edit.
  if (change.operations.empty())
    return rules_->deletes_resources() ? Step{} : issue(Step::Kind::wait, Step::Stage::final_edit);
  auto step = issue(Step::Kind::commit, Step::Stage::final_edit, std::move(change.operations));
  step.info = std::move(change.info);
  step.warnings = std::move(change.warnings);
  return step;
}

Step Procedure::after_final_commit(const cib::Document& document, LocalTime now, const Outcome& outcome) {
  if (outcome.has_succeeded())
    return rules_->deletes_resources() ? Step{} : issue(Step::Kind::wait, Step::Stage::final_edit);
  const bool may_repeat = conflicts_ < conflict_limit || !rules_->deletes_resources();
  // Without a temporary edit, nothing has kept the resource stopped. The other change may have started it.
  if (outcome.kind == Outcome::Kind::conflict && may_repeat)
    return temporary_ ? finish({document, now}) : begin(document, now);
  return fail_and_revert(document, outcome.cause(), /*waits=*/false);
}

Step Procedure::after_last_wait(const cib::Document& document, LocalTime now, const Outcome& outcome) {
  if (!outcome.has_succeeded()) return failed_step(outcome.cause());
  const auto result = rules_->check_result({document, now});
  return result ? Step{} : failed_step(result.error());
}

Step Procedure::fail_and_revert(const cib::Document& document, Error error, bool waits) {
  failure_ = std::move(error);
  waits_after_revert_ = waits;
  return revert(document);
}

Step Procedure::revert(const cib::Document& document) {
  auto operations = temporary_ ? temporary_->reversal(document) : Operations();
  if (operations.empty()) return failed_step(failure_);
  return issue(Step::Kind::commit, Step::Stage::revert, std::move(operations));
}

Step Procedure::after_revert(const cib::Document& document, const Outcome& outcome) {
  if (outcome.kind == Outcome::Kind::conflict) return revert(document);
  if (outcome.has_succeeded() || temporary_->removal(document).empty()) {
    failure_ = {msg::procedure::reverted(failure_.reason), failure_.kind};
    return waits_after_revert_ ? issue(Step::Kind::wait, Step::Stage::revert) : failed_step(failure_);
  }
  // A refused final edit and its revert usually have the same cause, such as a loss of quorum.
  if (outcome.error.reason != failure_.reason)
    failure_ = {msg::procedure::revert_failed(failure_.reason, outcome.error.reason), failure_.kind};
  return failed_step(temporary_->with_remaining_settings(failure_, !outcome.has_timed_out()));
}

Status Procedure::abandon(const Outcome& outcome, const Error& read_error) const {
  if (stage_ == Step::Stage::final_edit && outcome.has_succeeded() && rules_->deletes_resources()) return {};
  auto error = outcome.has_succeeded() ? read_error : outcome.cause();
  if (stage_ == Step::Stage::revert) error = failure_;
  if (!temporary_) return pass(error);
  const bool was_commit = kind_ == Step::Kind::commit;
  if (was_commit && outcome.has_timed_out())
    return pass(temporary_->with_remaining_settings(error, /*is_certain=*/false));
  // The commit of the first stage adds the temporary edit, and the commit of each other stage removes it.
  const bool is_committed = !was_commit || outcome.has_succeeded();
  const bool remains = (stage_ == Step::Stage::temporary_edit) == is_committed;
  return pass(remains ? temporary_->with_remaining_settings(error, /*is_certain=*/true) : error);
}

}  // namespace relevo::procedure

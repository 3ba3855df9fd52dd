// One function for the outcome of each phase. The resource managers perform a rollback. The procedure only waits for
// it.
#include "resmgr/manifest/procedure.hpp"

#include <algorithm>

#include "common/base/text.hpp"
#include "common/message/codes/manifest.hpp"
#include "resmgr/cib/client_name.hpp"
#include "resmgr/manifest/forecast.hpp"
#include "resmgr/manifest/state/agent_state.hpp"
#include "resmgr/manifest/state/ownership.hpp"
#include "resmgr/manifest/state/revert.hpp"
#include "resmgr/temporary/claim.hpp"

namespace relevo::manifest {
namespace {

using procedure::Step;

/// Agents can write at any time, so a guard can fail several times although the configuration stays the same.
constexpr int max_guard_conflicts = 10;
constexpr auto decision_poll_interval = std::chrono::milliseconds(500);

tl::unexpected<Error> concurrent_change() { return fail(ErrorKind::try_again, msg::manifest::concurrent_change()); }

}  // namespace

ApplyProcedure::ApplyProcedure(Planner planner, ProcedureOptions options, cib::Document base, ApplyPlan plan)
    : planner_(std::move(planner)), options_(std::move(options)), base_(std::move(base)), plan_(std::move(plan)) {
  if (plan_.differences.empty()) options_.rollback_after.reset();
}

Step ApplyProcedure::next(const cib::Document& current, const forecast::Conditions& conditions,
                          const procedure::Outcome& outcome) {
  // The user may have taken long to confirm the plan. The failures of that time must be in the baseline.
  if (!kind_)
    return options_.live && !plan_.operations.empty() ? enter(Phase::checking, Step::Kind::pause)
                                                      : begin_change(conditions);
  if (outcome.kind == procedure::Outcome::Kind::conflict) return advance(concurrent_change(), current, conditions);
  if (!outcome.has_succeeded()) return advance(pass(outcome.cause()), current, conditions);
  // The step after a commit does not use the CIB, and a failed read must not hide that the change was applied.
  const bool lacks_cib = outcome.read_error && kind_ != Step::Kind::commit;
  return advance(lacks_cib ? Status(pass(*outcome.read_error)) : Status(), current, conditions);
}

Step ApplyProcedure::advance(const Status& outcome, const cib::Document& current,
                             const forecast::Conditions& conditions) {
  const auto now = conditions.now;
  switch (phase_) {
    case Phase::checking:
      return outcome ? after_check(current, conditions) : finish(outcome);
    case Phase::disabling:
      confirmations_ = temporary::Confirmations(current);
      if (outcome) return enter(Phase::stopping, Step::Kind::wait, options_.rollback_after.value_or(options_.limit));
      return may_retry(outcome) ? enter(Phase::checking, Step::Kind::pause) : finish(outcome);
    case Phase::stopping:
      return outcome ? after_stop(current, conditions) : abandon(outcome.error());
    case Phase::applying:
      return after_apply(outcome, now);
    case Phase::inspecting:
      return after_inspection(outcome, current);
    case Phase::enabling:
      return may_retry(outcome) ? enter(Phase::inspecting, Step::Kind::pause) : finish_abandoned(outcome);
    case Phase::starting:
      return outcome ? judge_resources(current, now) : finish(outcome);
    case Phase::deciding:
      return outcome ? after_poll(current, now)
                     : finish(in_context(outcome.error(), msg::manifest::rollback_continues()));
    case Phase::finished:
      break;
  }
  return finish(outcome);
}

Step ApplyProcedure::finish(const Status& result) {
  phase_ = Phase::finished;
  return Step::ending(result);
}

Step ApplyProcedure::enter(Phase phase, Step::Kind kind, Duration time) {
  phase_ = phase;
  kind_ = kind;
  return {.kind = kind, .edit = {{}, cib::Guard::configuration}, .time = time};
}

Step ApplyProcedure::send(Phase phase, const cib::Document& current, const cib::Document& result, LocalTime now) {
  auto step = enter(phase, Step::Kind::commit);
  const bool is_main_step = phase == Phase::applying;
  if (is_main_step && !expected_.resources.empty()) baseline_ = failure_baseline(current, result, now);
  // With a rollback record, the cluster enables the resources again. Otherwise the status must name the command for
  // that.
  if (!options_.rollback_after) {
    step.edit.operations = {replace_configuration(result)};
    if (!is_main_step)
      step.edit.operations = temporary::with_claim(std::move(step.edit.operations), {temporary::Purpose::apply});
    return step;
  }
  // The current second is partly over, so it does not count.
  PendingRollback rollback{is_main_step ? PendingRollback::Stage::applied : PendingRollback::Stage::preparing,
                           {now.at.seconds + options_.rollback_after->count() + 1},
                           options_.user,
                           first_version_};
  if (!has_other_change_) rollback.last_version = next_version(current);
  if (is_main_step) {
    rollback.expected = expected_;
    rollback.baseline = baseline_;
  }
  rollback.changes = changed_objects(base_, result);
  auto with_record = result.clone();
  store_rollback(with_record, rollback);
  step.edit.operations = {replace_configuration(with_record)};
  return step;
}

bool ApplyProcedure::may_retry(const Status& outcome) {
  return !outcome && outcome.error().reason.is(msg::manifest::concurrent_change) && ++conflicts_ <= max_guard_conflicts;
}

Step ApplyProcedure::after_check(const cib::Document& current, const forecast::Conditions& conditions) {
  if (cib::configuration_version(current.version()) != cib::configuration_version(base_.version())) {
    if (!has_same_configuration(base_, current)) return finish(concurrent_change());
    // The old plan has the old state, and would write it back.
    auto plan = planner_(current);
    if (!plan) return finish(pass(plan.error()));
    if (!has_same_differences(plan->differences, plan_.differences)) return finish(concurrent_change());
    plan_ = std::move(*plan);
  }
  base_ = current.clone();
  return begin_change(conditions);
}

Step ApplyProcedure::begin_change(const forecast::Conditions& conditions) {
  const auto now = conditions.now;
  first_version_ = next_version(base_);
  stop_.reset();
  if (options_.live) stopped_ = resources_to_stop(base_, plan_, now);
  if (auto expected = expect_resources(conditions); !expected) return finish(expected);
  if (plan_.operations.empty()) {
    if (options_.wait) baseline_ = failure_baseline(base_, base_, now);
    return begin_waiting(now);
  }
  if (stopped_.empty()) return send(Phase::applying, base_, plan_.document, now);
  auto stop = StopStep::make(base_, plan_);
  if (!stop) return finish(pass(stop.error()));
  stop_ = std::move(*stop);
  return send(Phase::disabling, base_, stop_->disabled(), now);
}

Status ApplyProcedure::expect_resources(const forecast::Conditions& conditions) {
  expected_ = {};
  if (!expects_all() && (!options_.wait_for_renamed || stopped_.empty() || plan_.replacements.empty())) return {};
  auto expected = expected_resources(base_, plan_, conditions);
  if (!expected) return pass(expected.error());
  expected_ = std::move(*expected);
  const IdSet replacements(plan_.replacements.begin(), plan_.replacements.end());
  if (!expects_all())
    std::erase_if(expected_.resources, [&](const auto& entry) { return !replacements.contains(entry.first); });
  return {};
}

Step ApplyProcedure::after_stop(const cib::Document& current, const forecast::Conditions& conditions) {
  const auto now = conditions.now;
  auto main = stop_->plan_main_step(without_own_rollback(current), planner_, now);
  if (!main) return abandon(main.error());
  base_ = std::move(main->base);
  plan_ = std::move(main->plan);
  has_other_change_ = main->has_other_change;
  return send(Phase::applying, current, plan_.document, now);
}

Step ApplyProcedure::after_apply(const Status& outcome, LocalTime now) {
  is_applied_ = outcome.has_value();
  if (outcome) return begin_waiting(now);
  if (may_retry(outcome)) return enter(stop_ ? Phase::stopping : Phase::checking, Step::Kind::pause);
  // Without an answer, the change may have been applied.
  return !stop_ || outcome.error().kind == ErrorKind::timeout ? finish(outcome) : abandon(outcome.error());
}

Step ApplyProcedure::begin_waiting(LocalTime now) {
  if (options_.rollback_after) {
    decision_deadline_ = {now.at.seconds + (*options_.rollback_after + options_.limit).count()};
    return enter(Phase::deciding, Step::Kind::pause, decision_poll_interval);
  }
  if (!options_.wait && expected_.resources.empty()) return finish({});
  return enter(Phase::starting, Step::Kind::wait, options_.limit);
}

Step ApplyProcedure::after_poll(const cib::Document& current, LocalTime now) {
  if (is_pending(current))
    return now.at > decision_deadline_ ? finish(fail(ErrorKind::timeout, msg::manifest::rollback_undecided()))
                                       : enter(Phase::deciding, Step::Kind::pause, decision_poll_interval);
  if (last_apply(current) == last_apply(base_)) {
    is_applied_ = false;
    return finish(fail(msg::manifest::rolled_back()));
  }
  // An abandoned rollback leaves the new resources disabled, and disabled resources do not count as missing.
  const auto enabled = running_resources(current, now).resources;
  for (const auto& [id, count] : expected_.resources)
    if (!enabled.contains(id)) return finish(fail(msg::manifest::not_started(id)));
  return judge_resources(current, now);
}

Step ApplyProcedure::judge_resources(const cib::Document& current, LocalTime now) {
  const auto missing =
      missing_resources(current, expected_, failed_since(current, baseline_, now), Evidence::started, now);
  if (!missing.empty()) return finish(fail(msg::manifest::not_started(join(missing, ", "))));
  return finish({});
}

Step ApplyProcedure::abandon(const Error& error) {
  failure_ = pass(error);
  conflicts_ = 0;
  return enter(Phase::inspecting, Step::Kind::pause);
}

Step ApplyProcedure::after_inspection(const Status& outcome, const cib::Document& current) {
  if (!outcome) return finish_abandoned(outcome);
  auto confirmed = plan_.removed_resources;
  std::erase_if(confirmed, [&](const std::string& id) { return !confirmations_.has_role(current, id); });
  const auto enabled = stop_->reverted(without_own_rollback(current)).and_then([&](const cib::Document& reverted) {
    return with_disabled(reverted, confirmed);
  });
  if (!enabled) return finish_abandoned(pass(enabled.error()));
  auto step = enter(Phase::enabling, Step::Kind::commit);
  step.edit.operations = {replace_configuration(*enabled)};
  return step;
}

Step ApplyProcedure::finish_abandoned(const Status& enabled) {
  if (!enabled) enable_error_ = enabled.error();
  return finish(failure_);
}

bool ApplyProcedure::is_pending(const cib::Document& current) const {
  const auto rollback = pending_rollback(current);
  return rollback && rollback->first_version == first_version_;
}

cib::Document ApplyProcedure::without_own_rollback(const cib::Document& current) const {
  return is_pending(current) ? without_rollback(current) : current.clone();
}

}  // namespace relevo::manifest

// Starts, stops and monitors a systemd unit, and maintains the drop-in that hands its control to the cluster.
// Sources: systemd.unit(5), systemd.service(5), org.freedesktop.systemd1(5).
//
// Signals only trigger a query. Every verdict comes from a query of the unit, so a lost signal changes no result.
#include "resmgr/executor/unit_operation.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "common/message/codes/executor.hpp"
#include "common/message/codes/unit_guard.hpp"
#include "resmgr/executor/outcome.hpp"
#include "resmgr/executor/unit_states.hpp"
#include "resmgr/model/ocf.hpp"
#include "resmgr/unit_guard/guard.hpp"

namespace relevo::executor {
namespace {

using systemd::UnitState;

constexpr std::string_view manager_unit = "relevo-resmgrd.service";
constexpr Duration job_poll_interval = std::chrono::seconds(1);
/// Most stops are over by then, and need no reload before they end.
constexpr Duration first_stop_poll = std::chrono::milliseconds(100);
/// The time for other units to stop before a socket or mount that they use.
constexpr Duration early_unit_wait = std::chrono::seconds(3);
/// The same for any other unit. systemd gives the resource manager only 30 minutes for all its stops.
constexpr Duration longest_ordered_wait = std::chrono::minutes(5);
constexpr Duration shortest_retry_delay = std::chrono::milliseconds(20);
constexpr Duration longest_retry_delay = std::chrono::milliseconds(250);

bool list_contains(const std::vector<std::string>& names, std::string_view name) {
  return std::ranges::find(names, name) != names.end();
}

/// A unit whose file was deleted can still be running.
bool is_missing(const UnitState& unit) {
  return unit.load_state == "not-found" && is_down(unit) && !has_remaining_processes(unit);
}

bool restarts_itself(const UnitState& unit) { return !unit.restart.empty() && unit.restart != "no"; }
bool has_drop_in(const UnitState& unit) { return list_contains(unit.drop_in_paths, unit_guard::drop_in_path(unit.id)); }

/// Returns false if Before= would create an ordering cycle, which systemd breaks by dropping one of the jobs.
bool can_be_ordered(const UnitState& unit) {
  return std::ranges::none_of(
      std::initializer_list<std::string_view>{manager_unit, "multi-user.target", "graphical.target"},
      [&](std::string_view later) { return unit.id == later || list_contains(unit.after, later); });
}

/// Returns whether the unit is ordered before the resource manager by its own dependencies, as sockets and mounts are.
bool is_early_unit(const UnitState& unit) {
  return std::ranges::any_of(
      std::initializer_list<std::string_view>{"basic.target", "sysinit.target", "sockets.target", "paths.target",
                                              "slices.target", "local-fs.target", "swap.target", "network.target",
                                              "network-online.target", "nss-lookup.target", "time-sync.target"},
      [&](std::string_view target) { return list_contains(unit.before, target); });
}

bool needs_reload_for_drop_in(const UnitState& unit) {
  return !has_drop_in(unit) || (can_be_ordered(unit) && !list_contains(unit.before, ordering_target));
}

UserMessage failure_cause(const UnitState& unit) {
  // The status is that of the main process, so it is 0 if another command of the unit has failed.
  if (unit.result == "exit-code" && unit.exit_status != 0) return msg::executor::unit_exit_code(unit.exit_status);
  if ((unit.result == "signal" || unit.result == "core-dump") && unit.exit_status != 0)
    return msg::executor::unit_killed(unit.exit_status);
  return msg::executor::unit_result(unit.result);
}

UserMessage with_journal_hint(const UserMessage& reason, const UnitState& unit) {
  return msg::executor::see_journal(reason, unit.id);
}

}  // namespace

std::string ordering_target_text() {
  return fmt::format(
      "# Relevo created this file. At shutdown, the units before this target stop after the resource manager.\n"
      "[Unit]\nDescription=Units that Relevo manages\nBefore={}\nIgnoreOnIsolate=yes\nRefuseManualStop=yes\n",
      manager_unit);
}

UserMessage early_exit_reason(const UnitState& unit) {
  const auto cause = has_bad_result(unit) ? failure_cause(unit) : msg::executor::unit_exited_cleanly();
  return with_journal_hint(msg::executor::unit_stopped_after_start(unit.id, cause), unit);
}

std::string drop_in_text(const UnitState& unit, bool is_ordered) {
  std::string text =
      "# Relevo created this file because the cluster manages the unit. It removes the file when it stops "
      "the unit.\n";
  // systemd stops units in reverse order. At shutdown it therefore leaves this unit to the resource manager.
  if (is_ordered && can_be_ordered(unit)) text += fmt::format("[Unit]\nBefore={}\n", ordering_target);
  // The cluster handles recovery. A restart by systemd would hide a failure, or run a second instance after a failover.
  if (unit.id.ends_with(".service")) text += "[Service]\nRestart=no\nRestartForceExitStatus=\n";
  return text;
}

UnitOperation::UnitOperation(Task task, std::string unit, Instant deadline, bool is_member)
    : task_(task), unit_(std::move(unit)), deadline_(deadline), is_member_(is_member) {}

UnitOperation::Output UnitOperation::step(const Input& input, Instant now) {
  Output out;
  if (const auto* state = std::get_if<UnitState>(&input)) {
    in_flight_ = Call::none;
    connection_error_ = {};
    retry_delay_ = {};
    unit_ = state->id;
    on_state(*state, now, out);
    if (std::exchange(is_query_due_, false) && out.call == Call::none && !out.verdict) query(out);
  } else if (const auto* error = std::get_if<systemd::CallError>(&input)) {
    on_error(*error, now, out);
  } else if (const auto* queued = std::get_if<JobQueued>(&input)) {
    in_flight_ = Call::none;
    job_ = queued->job;
    wake_at_ =
        now + (task_ == Task::stop && !has_reloaded_ && now < ordered_until_ ? first_stop_poll : job_poll_interval);
  } else if (std::holds_alternative<Reloaded>(input)) {
    in_flight_ = Call::none;
    query(out);
  } else if (const auto* removed = std::get_if<JobRemoved>(&input)) {
    if (removed->job != job_) return out;
    job_result_ = removed->result;
    query(out);
  } else if (const auto* changed = std::get_if<UnitChanged>(&input)) {
    if (phase_ == Phase::settling && changed->unit == unit_) query(out);
  } else if (std::holds_alternative<Disconnected>(input)) {
    if (in_flight_ == Call::none && connection_error_.empty()) wake_at_ = now + shortest_retry_delay;
  } else {
    wake_at_.reset();
    query(out);
  }
  if (out.call != Call::none) {
    in_flight_ = out.call;
    wake_at_.reset();
  }
  return out;
}

void UnitOperation::query(Output& out) {
  is_query_due_ = in_flight_ != Call::none;
  if (!is_query_due_) out.call = Call::query;
}

void UnitOperation::request_job(const UnitState& state, Output& out) {
  phase_ = Phase::awaiting_job;
  job_result_.clear();
  // Such a unit accepts only the jobs that another unit causes, so the operation follows that job.
  const bool is_indirect =
      task_ == Task::start ? state.refuses_manual_start && !is_down(state) : state.refuses_manual_stop && state.has_job;
  job_ = is_indirect ? "indirect" : "";
  out.call = is_indirect ? Call::query : task_ == Task::start ? Call::start : Call::stop;
}

void UnitOperation::on_error(const systemd::CallError& error, Instant now, Output& out) {
  const auto call = std::exchange(in_flight_, Call::none);
  if (error.kind == systemd::CallError::Kind::disconnected) {
    // This says nothing about the unit. The next query shows whether the call took effect.
    connection_error_ = error.message;
    if (call == Call::reload) has_reloaded_ = false;
    retry_delay_ = std::clamp(2 * retry_delay_, shortest_retry_delay, longest_retry_delay);
    wake_at_ = now + retry_delay_;
  } else if (call == Call::reload) {
    out.notes.push_back({Level::warning, msg::executor::unit_reload_failed(unit_, error.message)});
    query(out);
  } else if (error.kind == systemd::CallError::Kind::no_such_unit) {
    // A unit that does not exist is stopped. To fail its stop would get the node fenced.
    out.verdict =
        Verdict{task_ == Task::stop ? model::ocf_ok : model::ocf_not_installed, error.message, call == Call::query};
  } else {
    out.verdict = Verdict{model::ocf_error, error.message};
  }
  if (out.verdict && call == Call::start) out.drop_in = "";
}

void UnitOperation::on_state(const UnitState& state, Instant now, Output& out) {
  if (phase_ == Phase::inspecting && is_missing(state)) {
    out.drop_in = "";
    out.verdict = Verdict{task_ == Task::stop ? model::ocf_ok : model::ocf_not_installed,
                          msg::executor::unit_not_installed(unit_), true};
  } else if (task_ == Task::inspect) {
    out.verdict = Verdict{};
  } else if (task_ == Task::probe || task_ == Task::monitor) {
    monitor(state, out);
  } else if (task_ == Task::stop) {
    check_stop(state, now, out);
  } else if (phase_ == Phase::inspecting || phase_ == Phase::preparing) {
    begin_start(state, out);
  } else {
    check_start(state, now, out);
  }
}

void UnitOperation::monitor(const UnitState& state, Output& out) const {
  if (task_ == Task::probe && state.unit_file_state == "enabled")
    out.notes.push_back({Level::warning, msg::executor::unit_enabled(unit_)});
  if (awaits_restart(state)) {
    // "Not running" would let the cluster start a second instance, just before systemd restarts this one.
    out.verdict = Verdict{model::ocf_error,
                          with_journal_hint(msg::executor::unit_restarting(unit_, failure_cause(state)), state)};
  } else if (is_stopping_without_job(state) && (task_ == Task::monitor || has_bad_result(state))) {
    // The unit still has processes, so "not running" would let the cluster start a second instance beside them.
    // A main process that is killed by SIGTERM leaves the result `success`, so a monitor does not rely on the result.
    const auto cause = has_bad_result(state) ? failure_cause(state) : msg::executor::unit_exited_cleanly();
    out.verdict = Verdict{model::ocf_error, with_journal_hint(msg::executor::unit_failed(unit_, cause), state)};
  } else if (is_down(state) && has_remaining_processes(state)) {
    out.verdict = Verdict{model::ocf_error, msg::unit_guard::processes_remain(unit_)};
  } else if (is_down(state)) {
    const bool has_failed = task_ == Task::monitor && state.active_state == "failed";
    out.verdict = Verdict{
        model::ocf_not_running,
        has_failed ? with_journal_hint(msg::executor::unit_failed(unit_, failure_cause(state)), state) : UserMessage()};
    if (task_ != Task::probe) return;
    out.drop_in = "";
    if (has_drop_in(state)) out.call = Call::reload;
  } else {
    out.verdict = Verdict{};
    // The cluster takes over a unit that it finds running. Its job could be a stop, which the ordering would block.
    if (!is_up(state) || state.has_job) return;
    out.drop_in = drop_in_text(state, true);
    if (needs_reload_for_drop_in(state))
      out.call = is_member_ && !restarts_itself(state) ? Call::reload_later : Call::reload;
  }
}

void UnitOperation::begin_start(const UnitState& state, Output& out) {
  if (phase_ == Phase::inspecting) {
    phase_ = Phase::preparing;
    was_running_ = is_up(state);
    out.drop_in = drop_in_text(state, true);
    // systemd unloads an inactive unit that nothing refers to. The next query then reads the drop-in without a reload.
    // A failed unit stays loaded until its state is cleared.
    out.call = state.active_state == "failed" ? Call::reset_and_query : Call::query;
  } else if (!has_reloaded_ &&
             (restarts_itself(state) || (has_drop_in(state) && list_contains(state.before, manager_unit)))) {
    // systemd still has the old settings: the unit's own Restart=, or the direct ordering of release 0.4.0.
    has_reloaded_ = true;
    out.call = Call::reload;
  } else {
    request_job(state, out);
  }
}

void UnitOperation::check_start(const UnitState& state, Instant now, Output& out) {
  if (phase_ == Phase::awaiting_job) {
    // The connection was lost before systemd confirmed the request. A repeat joins the first job, if there is one.
    if (job_.empty()) return request_job(state, out);
    const bool has_job_failed = !job_result_.empty() && job_result_ != "done" && job_result_ != "canceled";
    if (!has_job_failed && !awaits_restart(state) && (state.has_job || state.active_state == "activating")) {
      if (job_result_ == "canceled" && list_contains(state.before, ordering_target) && !is_released_) {
        // A shutdown has replaced the job by a stop. That waits for the resource manager, which waits for this start.
        is_released_ = true;
        out.drop_in = drop_in_text(state, false);
        out.call = Call::reload;
      }
      wake_at_ = now + job_poll_interval;
      return;
    }
    if (!is_up(state)) {
      out.verdict = failed_start(state);
      return;
    }
    phase_ = Phase::settling;
    has_reloaded_ = false;
    invocation_id_ = state.invocation_id;
    // For Type=simple, the job is done as soon as the process exists. Other types can also exit a moment later.
    const bool has_new_process = !was_running_ && unit_.ends_with(".service") && state.sub_state != "exited";
    settled_at_ = has_new_process ? now + std::min(settle_time, (deadline_ - now) / 2) : now;
    out.drop_in = drop_in_text(state, true);
    if (is_member_) {
      out.verdict = Verdict{};
      if (needs_reload_for_drop_in(state)) out.call = Call::reload_later;
      return;
    }
  }
  // A new invocation ID means that the service has exited and been started again since the last query.
  if (!is_up(state) || state.invocation_id != invocation_id_) {
    out.verdict = failed_start(state);
  } else if (!has_reloaded_ && needs_reload_for_drop_in(state)) {
    has_reloaded_ = true;
    out.call = Call::reload;
  } else if (now < settled_at_) {
    wake_at_ = settled_at_;
  } else {
    out.verdict = Verdict{};
  }
}

UnitOperation::Verdict UnitOperation::failed_start(const UnitState& state) const {
  if (phase_ == Phase::settling) return {model::ocf_error, early_exit_reason(state)};
  UserMessage why;
  if (has_bad_result(state))
    why = failure_cause(state);
  else if (job_result_ == "dependency")
    why = msg::executor::unit_dependency_failed();
  else if (!job_result_.empty() && job_result_ != "done")
    why = msg::executor::unit_job_result(job_result_);
  else if (state.type == "oneshot")
    why = msg::executor::unit_skipped_or_oneshot();
  else
    why = msg::executor::unit_skipped_or_exited();
  return {model::ocf_error, with_journal_hint(msg::executor::unit_start_failed(unit_, why), state)};
}

void UnitOperation::check_stop(const UnitState& state, Instant now, Output& out) {
  if (phase_ == Phase::inspecting) {
    out.drop_in = "";
    const auto half_of_timeout = (deadline_ - now) / 2;
    ordered_until_ = now + std::min(is_early_unit(state) ? early_unit_wait : longest_ordered_wait, half_of_timeout);
    if (!is_down(state)) return request_job(state, out);
  }
  const bool needs_reload = has_drop_in(state) && !has_reloaded_;
  awaits_processes_ = is_down(state) && has_remaining_processes(state);
  if (awaits_processes_) {
    // They can still write to the service's data. The unit forbids SIGKILL, so they get the rest of the timeout.
    wake_at_ = now + longest_retry_delay;
  } else if (is_down(state)) {
    out.verdict = Verdict{};
    // A reload blocks systemd. After a crash, it would delay the start that usually follows.
    if (needs_reload) out.call = is_member_ || state.active_state == "failed" ? Call::reload_later : Call::reload;
  } else if (job_.empty()) {
    request_job(state, out);
  } else if (state.has_job && job_result_.empty() && needs_reload && state.active_state != "deactivating") {
    // At shutdown, the ordering makes this job wait for the resource manager. The reload removes that.
    has_reloaded_ = true;
    out.call = Call::reload;
  } else if (state.has_job && job_result_.empty() && is_up(state) && now >= ordered_until_ &&
             !state.refuses_manual_stop) {
    // At shutdown, the job can still wait for the resource manager through other units. It would never run, and the
    // failed stop would get the node fenced.
    out.call = Call::stop_unordered_at_shutdown;
  } else if (!job_result_.empty() && job_result_ != "done" && job_result_ != "canceled") {
    const auto reason = msg::executor::unit_stop_failed(unit_, msg::executor::unit_job_result(job_result_));
    out.verdict = Verdict{model::ocf_error, with_journal_hint(reason, state)};
  } else {
    // If the job has ended, something has started the unit again. It gets another stop after the wait.
    if (!state.has_job || !job_result_.empty()) job_.clear();
    wake_at_ = now + job_poll_interval;
  }
}

UserMessage UnitOperation::timeout_reason() const {
  if (!connection_error_.empty()) return connection_error_;
  if (awaits_processes_) return msg::unit_guard::processes_remain(unit_);
  if (phase_ != Phase::awaiting_job) return msg::executor::systemd_timed_out(unit_);
  const auto reason =
      task_ == Task::start ? msg::executor::unit_start_timed_out(unit_) : msg::executor::unit_stop_timed_out(unit_);
  return msg::executor::see_journal(reason, unit_);
}

}  // namespace relevo::executor

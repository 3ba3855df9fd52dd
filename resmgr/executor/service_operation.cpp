// Orders the operations on the members of a service, and waits for a package upgrade that has stopped them.
//
// The state of a wrapper says nothing about its service. postgresql.service starts although the database fails, and its
// stop returns while the database still runs. Each member is therefore started, monitored and stopped explicitly.
#include "resmgr/executor/service_operation.hpp"

#include <algorithm>

#include "common/message/codes/executor.hpp"
#include "common/message/codes/unit_guard.hpp"
#include "resmgr/model/service_units.hpp"
#include "resmgr/unit_guard/guard.hpp"

namespace relevo::executor {
namespace {

/// Something that bypasses the guard can start a member again while the others stop.
constexpr int max_stop_rounds = 5;
constexpr Duration kill_poll_interval = std::chrono::milliseconds(200);

bool is_socket(const std::string& unit) { return unit.ends_with(".socket"); }

/// A socket cannot start after its service. A timer or a path unit must not start a member before its turn.
std::vector<std::string> in_start_order(std::vector<std::string> units) {
  std::ranges::stable_sort(
      units, {}, [](const auto& unit) { return is_socket(unit) ? 0 : 1 + int{model::is_trigger_unit(unit)}; });
  return units;
}

bool proves_stop(const UnitOperation::Verdict& verdict) {
  return verdict.rc == model::ocf_not_running || verdict.is_unit_missing;
}

}  // namespace

ServiceOperation::ServiceOperation(Task task, ServiceUnits units, Instant deadline)
    : task_(task), units_(std::move(units)), deadline_(deadline) {
  if (task == Task::start || task == Task::stop) units_.upgrade.reset();
  // A start and a stop of several units begin with their states.
  const bool inspects = units_.is_guarded && (task == Task::start || task == Task::stop);
  for (const auto& unit : all_units()) stages_.push_back({inspects ? Task::inspect : task, unit});
}

std::vector<std::string> ServiceOperation::all_units() const {
  auto all = units_.members;
  all.insert(all.end(), units_.former_members.begin(), units_.former_members.end());
  return all;
}

ServiceOperation::Output ServiceOperation::step(UnitOperation::Input input, Instant now) {
  Output out;
  // The permission ends before the stop begins, even if systemd never answers. Nothing can then start a member again.
  if (!std::exchange(has_begun_, true) && task_ == Task::stop && units_.is_guarded) {
    out.ends_override = true;
    out.drop_ins.emplace_back(main(), "");
    if (units_.kill_delay) next_poll_ = now + *units_.kill_delay;
  }
  if (next_poll_ && now >= *next_poll_) {
    // The member that is being stopped can wait for another one, so all of them are examined.
    next_poll_ = now + kill_poll_interval;
    out.polls = all_units();
    const bool is_stage_due = !current_ || current_->next_deadline().value_or(Instant::max()) <= now;
    if (std::holds_alternative<UnitOperation::Tick>(input) && !is_stage_due) return out;
  }
  if (settling_) {
    const auto* changed = std::get_if<UnitOperation::UnitChanged>(&input);
    for (const auto& [unit, run] : settling_->runs)
      settling_->has_changed |= changed != nullptr && changed->unit == members_[unit].state.id;
    if (stages_.empty()) {
      continue_settling(now, out);
      input = UnitOperation::Tick{};
    }
  }
  advance(std::move(input), now, out);
  return out;
}

ServiceOperation::Output ServiceOperation::on_poll(const systemd::UnitState& state) {
  Output out;
  const auto scope = kill_scope(state);
  // A second reply can be older than the first signal. Another signal could then hit ExecStopPost=.
  if (!units_.kill_delay || scope == KillScope::none || !killed_.emplace(state.id, state.sub_state).second) return out;
  out.kills.emplace_back(state.id, scope);
  out.notes.push_back({Level::warning, msg::executor::unit_killed_after_check(state.id, *units_.kill_delay / 1s)});
  return out;
}

void ServiceOperation::advance(UnitOperation::Input input, Instant now, Output& out) {
  while (!stages_.empty() && !out.verdict) {
    if (auto* state = std::get_if<systemd::UnitState>(&input)) record(*state);
    const auto stage = stages_.front();
    if (!current_) current_.emplace(stage.task, stage.unit, deadline_, units_.is_guarded);
    auto part = current_->step(std::exchange(input, UnitOperation::Tick{}), now);
    // report() withdraws the permission, unless a package upgrade still needs it.
    if (task_ == Task::probe && units_.is_guarded && stage.unit == main() && part.drop_in == "") part.drop_in.reset();
    if (part.drop_in) out.drop_ins.emplace_back(current_->unit(), *part.drop_in);
    // The guard tests the configured name, which a new package can turn into an alias.
    if (part.drop_in && units_.is_guarded && stage.unit != current_->unit())
      out.drop_ins.emplace_back(stage.unit, *part.drop_in);
    if (part.call != UnitOperation::Call::none) out.requests.push_back({part.call, current_->unit(), !part.verdict});
    std::ranges::move(part.notes, std::back_inserter(out.notes));
    if (!part.verdict) return;
    end_stage(std::move(*part.verdict), now, out);
  }
}

void ServiceOperation::record(systemd::UnitState& state) {
  const auto unit = stages_.front().unit;
  // At boot, a generated unit has a start job on every node. The probe ignores a job that the guard will skip.
  const auto guard = unit_guard::guard_path(unit_guard::guard_target(unit, main()));
  if (task_ == Task::probe && units_.is_guarded && !units_.is_permitted && !units_.has_override &&
      state.active_state == "inactive" && std::ranges::count(state.drop_in_paths, guard) != 0)
    state.has_job = false;
  members_[unit].state = state;
  if (unit != main() || !units_.is_guarded || task_ == Task::start) return;
  // A wrapper also starts the instances that were created after the service was added. The stop must wait for them.
  for (const auto& part : state.consists_of) {
    if (unit_guard::guard_target(part, unit) == part || std::ranges::count(all_units(), part) != 0 ||
        std::ranges::count(units_.foreign_instances, part) != 0)
      continue;
    units_.former_members.push_back(part);
    stages_.push_back({task_ == Task::stop ? Task::inspect : task_, part});
  }
}

void ServiceOperation::end_stage(Verdict verdict, Instant now, Output& out) {
  const auto stage = stages_.front();
  stages_.pop_front();
  current_.reset();
  auto& member = members_[stage.unit];
  member.verdict = verdict;
  const bool has_failed = verdict.rc != model::ocf_ok &&
                          (stage.task == Task::stop || (stage.task == Task::start && !is_excused(stage.unit)) ||
                           (stage.task == Task::inspect && !verdict.is_unit_missing));
  if (!units_.is_guarded || has_failed) {
    verdict.is_unit_missing &= stage.unit == main();
    out.verdict = std::move(verdict);
    return;
  }
  while (!stages_.empty() && is_unnecessary(stages_.front())) stages_.pop_front();
  if (!stages_.empty()) return;
  if (task_ == Task::start) return settling_ ? continue_settling(now, out) : continue_start(now, out);
  return task_ == Task::stop ? continue_stop(out) : end_monitor(out);
}

/// A member that the main unit has just run to its end must not run again.
bool ServiceOperation::is_unnecessary(const Stage& stage) {
  const auto& member = members_[stage.unit];
  return stage.task == Task::start && is_excused(stage.unit) && member.state.start_attempt > member.previous_attempt;
}

/// Returns whether a member may be inactive while its service runs.
bool ServiceOperation::is_excused(const std::string& unit) {
  const auto& state = members_[unit].state;
  if (unit == main() || state.active_state != "inactive" || state.has_job || has_remaining_processes(state))
    return false;
  // systemd forgets the result of a condition when it unloads the unit, and then reports it as not met.
  const bool is_skipped = state.result == "exec-condition" || (state.has_own_conditions && !state.meets_conditions);
  return model::is_trigger_unit(unit) || is_skipped || (state.type == "oneshot" && !state.remains_after_exit);
}

void ServiceOperation::continue_start(Instant now, Output& out) {
  const auto& own = members_[main()];
  if (own.verdict.is_unit_missing) {
    out.verdict = own.verdict;
    return;
  }
  if (rounds_++ > 0) return begin_settling(now, out);
  for (const auto& unit : in_start_order(units_.members)) {
    auto& member = members_[unit];
    member.previous_attempt = member.state.start_attempt;
    if (is_up(member.state)) member.previous_run = member.state.invocation_id;
    // The main unit's drop-in permits the start of the sockets. The others apply when the main unit pulls them in.
    out.drop_ins.emplace_back(unit, drop_in_text(member.state, true));
    if (is_socket(unit) && !is_up(member.state) && !is_down(own.state)) continue;
    if (unit != main() && !model::is_trigger_unit(unit)) stages_.push_back({Task::inspect, unit});
    stages_.push_back({Task::start, unit});
  }
}

void ServiceOperation::begin_settling(Instant now, Output& out) {
  Settling settling{.until = units_.earlier_units_settle_at, .runs = {}, .checked_at = now};
  for (const auto& unit : units_.members) {
    const auto& member = members_[unit];
    // For Type=simple, the job is done as soon as the process exists. Other types can also exit a moment later.
    if (unit.ends_with(".service") && is_up(member.state) && member.state.sub_state != "exited" &&
        member.previous_run != member.state.invocation_id)
      settling.runs[unit] = member.state.invocation_id;
  }
  if (!settling.runs.empty()) settling.until = now + UnitOperation::settle_time;
  if (units_.starts_early) {
    out.verdict = Verdict{};
    if (settling.until > now) out.verdict->settles_at = settling.until;
    return;
  }
  settling.until = std::min(settling.until, now + (deadline_ - now) / 2);
  // A member may have exited while the later ones started.
  settling.has_changed = settling.runs.size() > 1;
  settling_ = std::move(settling);
  continue_settling(now, out);
}

void ServiceOperation::continue_settling(Instant now, Output& out) {
  auto& settling = *settling_;
  for (const auto& [unit, run] : settling.runs) {
    const auto& state = members_[unit].state;
    // A new invocation ID means that the service has exited and been started again since the last query.
    if (is_up(state) ? state.invocation_id == run : is_excused(unit)) continue;
    out.verdict = Verdict{model::ocf_error, early_exit_reason(state)};
    return;
  }
  // Only queries that began after the settle time prove that the members have outlasted it.
  if (settling.checked_at >= settling.until || (settling.runs.empty() && now >= settling.until)) {
    out.verdict = Verdict{};
  } else if (std::exchange(settling.has_changed, false) || now >= settling.until) {
    settling.checked_at = now;
    for (const auto& [unit, run] : settling.runs) stages_.push_back({Task::inspect, unit});
  }
}

void ServiceOperation::continue_stop(Output& out) {
  auto units = all_units();
  const auto running = std::ranges::find_if(units, [&](const auto& unit) {
    const auto& member = members_[unit];
    return !member.verdict.is_unit_missing && (!is_down(member.state) || has_remaining_processes(member.state));
  });
  if (rounds_ > 0 && running == units.end()) {
    out.verdict = Verdict{};
  } else if (rounds_++ == max_stop_rounds) {
    out.verdict = Verdict{model::ocf_error, msg::unit_guard::not_stopped(*running)};
  } else {
    std::ranges::stable_partition(units, model::is_trigger_unit);
    // All drop-ins go at once. At shutdown, the ordering in one of them could block the stop of another member.
    for (const auto& unit : units) out.drop_ins.emplace_back(unit, "");
    // A member that refuses a direct stop follows the main unit, even if that one has already crashed.
    if (std::ranges::any_of(units, [&](const auto& unit) { return members_[unit].state.refuses_manual_stop; }))
      out.requests.push_back({UnitOperation::Call::stop, main()});
    for (const auto& unit : units) stages_.push_back({Task::stop, unit});
    if (units.size() > 1)
      for (const auto& unit : units) stages_.push_back({Task::inspect, unit});
  }
}

ServiceOperation::Verdict ServiceOperation::combined_verdict() {
  // Only this case may be reported as "not running", because the cluster can then start the service elsewhere.
  if (std::ranges::all_of(all_units(), [&](const auto& unit) { return proves_stop(members_[unit].verdict); }))
    return members_[main()].verdict;
  for (const auto& unit : units_.members)
    if (const auto& verdict = members_[unit].verdict; verdict.rc != model::ocf_ok && !is_excused(unit))
      return {model::ocf_error, verdict.reason.empty() ? msg::unit_guard::member_stopped(unit) : verdict.reason};
  return {};
}

void ServiceOperation::end_monitor(Output& out) {
  bool is_interrupted = false, has_crashed = false;
  for (const auto& unit : units_.members) {
    const auto& member = members_[unit];
    if (is_up(member.state) || is_excused(unit)) continue;
    if (auto verdict = combined_verdict(); units_.is_settling && units_.is_managed && verdict.rc != model::ocf_ok) {
      // A start fails even while a package manager is running.
      if (!member.state.id.empty()) verdict.reason = early_exit_reason(member.state);
      verdict.fails_start = !member.state.id.empty();
      return report(std::move(verdict), out);
    }
    is_interrupted = true;
    has_crashed |= has_bad_result(member.state) || member.state.load_state != "loaded";
  }
  // Some programs exit with an error when they are asked to stop. That counts only outside an upgrade.
  const bool is_waiting = units_.upgrade && !units_.upgrade->has_resumed;
  out.checks_package_lock = units_.is_managed && units_.is_permitted && is_interrupted && (is_waiting || !has_crashed);
  if (!out.checks_package_lock) report(combined_verdict(), out);
}

ServiceOperation::Output ServiceOperation::on_package_lock(bool is_locked, Instant now) {
  Output out;
  auto verdict = combined_verdict();
  auto& wait = units_.upgrade;
  if (is_locked && !wait) {
    wait = UpgradeWait{now};
    out.notes.push_back({Level::info, msg::unit_guard::upgrade_began(main())});
  }
  const bool has_failed = verdict.rc != model::ocf_ok;
  if (wait && has_failed && is_locked && now - wait->since >= UpgradeWait::limit) {
    verdict.reason = msg::unit_guard::upgrade_too_long(main());
    wait.reset();
  }
  if (wait && now - wait->since >= UpgradeWait::limit + UpgradeWait::start_limit) {
    if (!has_failed) verdict = {model::ocf_error, msg::executor::unit_start_timed_out(main())};
    wait.reset();
  }
  // A probe starts nothing, because it also runs in maintenance mode.
  if (!wait || (has_failed && !is_locked && (wait->has_resumed || task_ == Task::probe))) {
    report(std::move(verdict), out);
    return out;
  }
  // The resource counts as active throughout, so the cluster starts no other copy.
  out.verdict = Verdict{};
  if (!has_failed) return out;
  wait->has_resumed = !is_locked;
  if (is_locked) return out;
  // The scripts of a package do not start a disabled unit. The next monitors judge these jobs.
  out.notes.push_back({Level::info, msg::unit_guard::upgrade_ended(main())});
  const bool is_main_down = is_down(members_[main()].state);
  for (const auto& unit : in_start_order(units_.members))
    if (is_main_down || !is_excused(unit)) out.requests.push_back({UnitOperation::Call::start, unit});
  return out;
}

void ServiceOperation::report(Verdict verdict, Output& out) {
  units_.upgrade.reset();
  // This node no longer counts the resource as active, so it would not stop it after a loss of quorum. An administrator
  // may stop and start an unmanaged service.
  if (task_ == Task::probe ? proves_stop(members_[main()].verdict) : units_.is_managed && proves_stop(verdict))
    out.drop_ins.insert(out.drop_ins.end(), {{main(), ""}, {unit(), ""}});
  out.verdict = std::move(verdict);
}

std::optional<Instant> ServiceOperation::next_deadline() const {
  if (settling_ && stages_.empty()) return settling_->until;
  const auto stage = current_ ? current_->next_deadline() : std::nullopt;
  return next_poll_ ? std::min(*next_poll_, stage.value_or(Instant::max())) : stage;
}

const std::string& ServiceOperation::unit() const {
  const auto own = members_.find(main());
  return own == members_.end() || own->second.state.id.empty() ? main() : own->second.state.id;
}

UserMessage ServiceOperation::timeout_reason() const {
  return current_ ? current_->timeout_reason() : msg::executor::systemd_timed_out(main());
}

}  // namespace relevo::executor

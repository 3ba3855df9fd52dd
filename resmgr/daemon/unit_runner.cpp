// Performs the outputs of executor::ServiceOperation, and passes systemd's replies and signals back to it.
#include "resmgr/daemon/unit_runner.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "common/io/file.hpp"
#include "common/io/package_locks.hpp"
#include "common/message/codes/resmgrd.hpp"
#include "resmgr/executor/outcome.hpp"
#include "resmgr/model/ocf.hpp"
#include "resmgr/model/service_units.hpp"
#include "resmgr/model/unit_name.hpp"
#include "resmgr/unit_guard/host/guard_files.hpp"

namespace relevo::resmgr {
namespace {

constexpr Duration later_reload_delay = std::chrono::milliseconds(500);
constexpr Duration longest_reload_delay = std::chrono::seconds(3);

executor::UnitOperation::Task unit_task_of(const executor::Spawn& spawn) {
  using Task = executor::UnitOperation::Task;
  if (spawn.task == "start") return Task::start;
  if (spawn.task == "stop") return Task::stop;
  return spawn.recurring ? Task::monitor : Task::probe;
}

}  // namespace

struct UnitRunner::Run {
  std::string main;
  executor::ServiceOperation operation;
  OnDone on_done;
  Instant started;
  io::Timer wake_timer, end_timer;
};

UnitRunner::UnitRunner(io::Loop& loop, std::shared_ptr<UnitTable> table, std::function<void(Note)> on_note,
                       const OnSignal& on_signal)
    : loop_(loop),
      table_(table ? std::move(table) : std::make_shared<UnitTable>()),
      on_note_(std::move(on_note)),
      client_(loop, {[this](const std::string& job, const std::string& result) {
                       step_all(Operation::JobRemoved{job, result});
                     },
                     [this](const std::string& unit) { step_all(Operation::UnitChanged{unit}); },
                     [this, on_signal] {
                       step_all(Operation::Disconnected{});
                       on_signal(executor::ServiceWatch::SignalsLost{});
                     },
                     [on_signal](const std::string& unit, const std::string& state) {
                       on_signal(executor::ServiceWatch::UnitSignal{unit, state});
                     }}),
      reload_timer_(loop),
      lock_reader_(loop.context(), io::Worker::AtEnd::leave) {}

UnitRunner::~UnitRunner() = default;

void UnitRunner::run(const executor::Spawn& spawn, OnDone on_done) {
  const auto token = spawn.token;
  const auto now = loop_.now();
  const auto deadline = spawn.timeout.count() > 0 ? now + spawn.timeout : Instant::max();
  const auto main = model::full_unit_name(spawn.type);
  auto& run = runs_[token];
  run =
      std::make_unique<Run>(Run{main, executor::ServiceOperation(unit_task_of(spawn), units_of(main, spawn), deadline),
                                std::move(on_done), now, io::Timer(loop_), io::Timer(loop_)});
  if (!systemd::is_running()) {
    const int rc = spawn.task == "stop" ? model::ocf_ok : model::ocf_not_installed;
    run->end_timer.at(now, [this, token, rc] { finish(token, {rc, msg::resmgrd::systemd_not_running(), true}); });
    return;
  }
  if (spawn.timeout.count() > 0)
    run->end_timer.at(deadline, [this, token] {
      finish(token, {model::ocf_error, runs_.at(token)->operation.timeout_reason()}, true);
    });
  step(token, Operation::Tick{});
}

void UnitRunner::cancel(executor::RunToken token) {
  if (const auto run = runs_.find(token); run != runs_.end())
    run->second->end_timer.at(loop_.now(), [this, token] { finish(token, {model::ocf_error, {}}); });
}

void UnitRunner::on_run_ended(const executor::RunEnded& run) {
  const auto& op = run.operation;
  // A probe of a stopped check does not run it, and a canceled run has no result.
  const bool has_checked = (op.task == "start" || op.interval.count() > 0) && run.rc != model::ocf_unknown;
  if (op.provider != "relevo" || op.type != "healthcheck" || !has_checked) return;
  if (run.rc == model::ocf_ok)
    table_->passing_checks.insert(op.resource);
  else
    table_->passing_checks.erase(op.resource);
}

void UnitRunner::step_all(const Operation::Input& input) {
  // A step can end its run and start another one.
  std::vector<executor::RunToken> tokens;
  tokens.reserve(runs_.size());
  for (const auto& [token, run] : runs_) tokens.push_back(token);
  for (const auto token : tokens) step(token, input);
}

executor::ServiceUnits UnitRunner::units_of(const std::string& main, const executor::Spawn& spawn) const {
  executor::ServiceUnits units{{main}};
  if (const auto found = table_->configured.find(main); found != table_->configured.end()) {
    const auto& unit = found->second;
    units = {unit.members, {}, unit.is_guarded, unit.is_managed};
    units.starts_early = !unit.next_unit.empty();
    if (spawn.task == "stop" && table_->kill_delay) units.kill_delay = table_->kill_delay(unit);
  }
  units.is_settling = spawn.is_settling;
  if (const auto found = earlier_units_settle_at_.find(main); found != earlier_units_settle_at_.end())
    units.earlier_units_settle_at = found->second;
  for (const auto& [target, guard] : table_->installed) {
    if (guard.main != main || guard.is_retired) continue;
    units.is_guarded = true;
    for (const auto& unit : guard.units)
      if (std::ranges::count(units.members, unit) == 0 && !table_->configured.contains(unit))
        units.former_members.push_back(unit);
  }
  if (!units.is_guarded) return units;
  units.is_permitted = io::file_exists(unit_guard::drop_in_path(main));
  units.has_override = io::file_exists(unit_guard::override_path(main));
  for (const auto& [name, other] : table_->configured)
    if (unit_guard::guard_target(name, main) != name) units.foreign_instances.push_back(name);
  if (const auto wait = table_->upgrades.find(main); wait != table_->upgrades.end()) units.upgrade = wait->second;
  return units;
}

void UnitRunner::step(executor::RunToken token, const Operation::Input& input) {
  if (const auto run = runs_.find(token); run != runs_.end())
    perform(token, run->second->operation.step(input, loop_.now()));
}

void UnitRunner::perform(executor::RunToken token, executor::ServiceOperation::Output out) {
  auto& run = *runs_.at(token);
  if (out.ends_override) unit_guard::remove_with_directory(unit_guard::override_path(run.main));
  bool is_written = true;
  for (const auto& [unit, content] : out.drop_ins) is_written &= set_drop_in(unit, content);
  // The final reload is skipped if a drop-in could not be written. A full /run would otherwise cause a reload at
  // every monitor.
  for (const auto& request : out.requests)
    if (is_written || request.needs_reply) call(token, request);
  for (const auto& unit : out.polls) poll(token, unit);
  for (const auto& [unit, scope] : out.kills) client_.kill(unit, scope == executor::KillScope::main_process);
  if (out.checks_package_lock) check_package_lock(token);
  for (auto& note : out.notes) on_note_(std::move(note));
  if (out.verdict) return finish(token, *out.verdict);
  if (const auto wake_at = run.operation.next_deadline())
    run.wake_timer.at(*wake_at, [this, token] { step(token, Operation::Tick{}); });
  else
    run.wake_timer.cancel();
}

void UnitRunner::poll(executor::RunToken token, const std::string& unit) {
  client_.query(unit, [this, token](const auto& state) {
    if (const auto run = runs_.find(token); state && run != runs_.end())
      perform(token, run->second->operation.on_poll(*state));
  });
}

/// Each request postpones the reload, so the units of a service share one after the last of them.
void UnitRunner::reload_later() {
  if (!reload_limit_) reload_limit_ = loop_.now() + longest_reload_delay;
  reload_timer_.at(std::min(loop_.now() + later_reload_delay, *reload_limit_), [this] {
    reload_limit_.reset();
    client_.reload([](const auto&) {});
  });
}

/// The file is in /run, like the drop-ins that refer to it. After a failure, the next start or monitor tries again.
void UnitRunner::start_ordering_target() {
  if (has_ordering_target_) return;
  const std::string name(executor::ordering_target);
  if (!io::write_file_durably("/run/systemd/system/" + name, executor::ordering_target_text(), 0644)) return;
  has_ordering_target_ = true;
  client_.query(name, [this, name](const auto& state) {
    has_ordering_target_ = state.has_value();
    // A start job of the active target would wait for the jobs of the units, and delay a restart of this daemon.
    if (state && !executor::is_up(*state))
      client_.start(name, [this](const auto& job) { has_ordering_target_ = job.has_value(); });
  });
}

void UnitRunner::check_package_lock(executor::RunToken token) {
  const auto is_locked = std::make_shared<bool>(false);
  lock_reader_.add([is_locked] { *is_locked = io::is_package_database_locked(); },
                   [this, token, is_locked] {
                     if (const auto run = runs_.find(token); run != runs_.end())
                       perform(token, run->second->operation.on_package_lock(*is_locked, loop_.now()));
                   });
}

void UnitRunner::record_upgrade(const Run& run) {
  const auto& wait = run.operation.upgrade();
  table_->upgrades.erase(run.main);
  if (wait) table_->upgrades.emplace(run.main, *wait);
  const auto unit = table_->configured.find(run.main);
  if (!wait || unit == table_->configured.end() || loop_.now() - wait->since >= executor::UpgradeWait::limit) return;
  // A health check tolerates failures while its file is recent. The file has the name of the check's resource, because
  // an agent does not receive the meta attributes of its resource.
  for (const auto& check : unit->second.health_checks)
    if (const auto marker = model::upgrade_marker(check); io::make_directories(marker.substr(0, marker.rfind('/'))))
      (void)io::write_file_durably(marker, "", 0644);
}

void UnitRunner::call(executor::RunToken token, const executor::ServiceOperation::Request& request) {
  using Input = Operation::Input;
  const auto& unit = request.unit;
  const auto reply = [this, token, is_needed = request.needs_reply](const Input& input) {
    if (is_needed) step(token, input);
  };
  const auto on_job = [reply](const tl::expected<std::string, systemd::CallError>& job) {
    reply(job ? Input(Operation::JobQueued{*job}) : Input(job.error()));
  };
  switch (request.call) {
    case Operation::Call::none:
      return;
    case Operation::Call::reset_and_query:
      client_.reset_failed(unit);
      [[fallthrough]];
    case Operation::Call::query:
      return client_.query(unit, [reply](const auto& state) { reply(state ? Input(*state) : Input(state.error())); });
    case Operation::Call::start:
      return client_.start(unit, on_job);
    case Operation::Call::stop:
      return client_.stop(unit, on_job);
    case Operation::Call::stop_unordered_at_shutdown:
      return client_.stop_unordered_at_shutdown(unit, on_job);
    case Operation::Call::reload_later:
      return reload_later();
    case Operation::Call::reload:
      reload_timer_.cancel();
      reload_limit_.reset();
      return client_.reload(
          [reply](const auto& done) { reply(done ? Input(Operation::Reloaded{}) : Input(done.error())); });
  }
}

bool UnitRunner::set_drop_in(const std::string& unit, const std::string& content) {
  const auto path = unit_guard::drop_in_path(unit);
  const auto directory = path.substr(0, path.rfind('/'));
  if (content.empty()) {
    unit_guard::remove_with_directory(path);
    return true;
  }
  start_ordering_target();
  if (const auto current = io::read_file(path); current && *current == content) return true;
  auto written = io::make_directories(directory);
  if (written) written = io::write_file_durably(path, content, 0644);
  if (!written && std::exchange(last_drop_in_error_, written.error().reason) != written.error().reason)
    on_note_(Note{Level::warning, msg::resmgrd::drop_in_failed(written.error().reason, unit)});
  return written.has_value();
}

void UnitRunner::finish(executor::RunToken token, const Operation::Verdict& verdict, bool timed_out) {
  const auto run = std::move(runs_.extract(token).mapped());
  record_upgrade(*run);
  if (const auto unit = table_->configured.find(run->main); verdict.settles_at && unit != table_->configured.end())
    earlier_units_settle_at_[unit->second.next_unit] = *verdict.settles_at;
  executor::ChildDone done;
  done.settles_at = verdict.settles_at;
  done.fails_start = verdict.fails_start;
  done.token = token;
  done.is_unit_result = true;
  if (!verdict.is_unit_missing) done.unit = run->operation.unit();
  done.timed_out = timed_out;
  done.exit_code = verdict.rc;
  done.exit_reason = verdict.reason;
  done.run_time = loop_.now() - run->started;
  run->on_done(std::move(done), verdict.is_unit_missing);
}

}  // namespace relevo::resmgr

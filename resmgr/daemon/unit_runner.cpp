// Performs the outputs of executor::UnitOperation, and passes systemd's replies and signals back to it.
#include "resmgr/daemon/unit_runner.hpp"

#include <unistd.h>

#include <utility>
#include <vector>

#include "common/io/file.hpp"
#include "common/message/codes/resmgrd.hpp"
#include "resmgr/executor/outcome.hpp"
#include "resmgr/model/ocf.hpp"
#include "resmgr/model/unit_name.hpp"

namespace relevo::resmgr {
namespace {

constexpr Duration later_reload_delay = std::chrono::milliseconds(500);

executor::UnitOperation::Task unit_task_of(const executor::Spawn& spawn) {
  using Task = executor::UnitOperation::Task;
  if (spawn.task == "start") return Task::start;
  if (spawn.task == "stop") return Task::stop;
  return spawn.recurring ? Task::monitor : Task::probe;
}

}  // namespace

struct UnitRunner::Run {
  Operation operation;
  OnDone on_done;
  Instant started;
  io::Timer wake_timer, end_timer;
};

UnitRunner::UnitRunner(io::Loop& loop, std::function<void(Note)> on_note, const OnSignal& on_signal)
    : loop_(loop),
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
      reload_timer_(loop) {}

UnitRunner::~UnitRunner() = default;

void UnitRunner::run(const executor::Spawn& spawn, OnDone on_done) {
  const auto token = spawn.token;
  const auto now = loop_.now();
  const auto deadline = spawn.timeout.count() > 0 ? now + spawn.timeout : Instant::max();
  auto& run = runs_[token];
  run = std::make_unique<Run>(Run{Operation(unit_task_of(spawn), model::full_unit_name(spawn.type), deadline),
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

void UnitRunner::step_all(const Operation::Input& input) {
  // A step can end its run and start another one.
  std::vector<executor::RunToken> tokens;
  tokens.reserve(runs_.size());
  for (const auto& [token, run] : runs_) tokens.push_back(token);
  for (const auto token : tokens) step(token, input);
}

void UnitRunner::step(executor::RunToken token, const Operation::Input& input) {
  const auto found = runs_.find(token);
  if (found == runs_.end()) return;
  auto& run = *found->second;
  auto out = run.operation.step(input, loop_.now());
  const bool is_written = !out.drop_in || set_drop_in(run.operation.unit(), *out.drop_in);
  // The final reload is skipped if the drop-in could not be written. A full /run would otherwise cause a reload at
  // every monitor.
  if (is_written || !out.verdict) call(token, out.call, run.operation.unit());
  for (auto& note : out.notes) on_note_(std::move(note));
  if (out.verdict) return finish(token, *out.verdict);
  if (const auto wake_at = run.operation.next_deadline())
    run.wake_timer.at(*wake_at, [this, token] { step(token, Operation::Tick{}); });
  else
    run.wake_timer.cancel();
}

void UnitRunner::call(executor::RunToken token, Operation::Call call, const std::string& unit) {
  using Input = Operation::Input;
  const auto on_job = [this, token](const tl::expected<std::string, systemd::CallError>& job) {
    step(token, job ? Input(Operation::JobQueued{*job}) : Input(job.error()));
  };
  switch (call) {
    case Operation::Call::none:
      return;
    case Operation::Call::reset_and_query:
      client_.reset_failed(unit);
      [[fallthrough]];
    case Operation::Call::query:
      return client_.query(
          unit, [this, token](const auto& state) { step(token, state ? Input(*state) : Input(state.error())); });
    case Operation::Call::start:
      return client_.start(unit, on_job);
    case Operation::Call::stop:
      return client_.stop(unit, on_job);
    case Operation::Call::stop_unordered_at_shutdown:
      return client_.stop_unordered_at_shutdown(unit, on_job);
    case Operation::Call::reload_later:
      return reload_timer_.after(later_reload_delay, [this] { client_.reload([](const auto&) {}); });
    case Operation::Call::reload:
      reload_timer_.cancel();
      return client_.reload(
          [this, token](const auto& done) { step(token, done ? Input(Operation::Reloaded{}) : Input(done.error())); });
  }
}

bool UnitRunner::set_drop_in(const std::string& unit, const std::string& content) {
  const auto path = executor::drop_in_path(unit);
  const auto directory = path.substr(0, path.rfind('/'));
  if (content.empty()) {
    // rmdir() fails if the directory has other drop-ins, which is intended.
    if (::unlink(path.c_str()) == 0) ::rmdir(directory.c_str());
    return true;
  }
  if (const auto current = io::read_file(path); current && *current == content) return true;
  auto written = io::make_directories(directory);
  if (written) written = io::write_file_durably(path, content, 0644);
  if (!written && std::exchange(last_drop_in_error_, written.error().reason) != written.error().reason)
    on_note_(Note{Level::warning, msg::resmgrd::drop_in_failed(written.error().reason, unit)});
  return written.has_value();
}

void UnitRunner::finish(executor::RunToken token, const Operation::Verdict& verdict, bool timed_out) {
  const auto run = std::move(runs_.extract(token).mapped());
  executor::ChildDone done;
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

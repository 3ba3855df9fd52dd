// The verdicts for a service of several units. tests/system/services starts and stops them under a real systemd.
#include <catch2/catch.hpp>
#include <functional>

#include "common/message/codes/executor.hpp"
#include "common/message/codes/unit_guard.hpp"
#include "resmgr/executor/service_operation.hpp"
#include "resmgr/unit_guard/guard.hpp"

namespace service_operation_test {
namespace {

using namespace relevo;
using executor::ServiceOperation;
using executor::UnitOperation;
using Task = ServiceOperation::Task;

/// A wrapper and its instance, both of which are stopped.
struct Database {
  Database() {
    for (const auto& id : units.members) {
      states[id].id = id;
      states[id].load_state = "loaded";
      states[id].active_state = "inactive";
    }
  }

  /// Answers the queries of a probe or monitor, and returns its last output.
  ServiceOperation::Output run(Task task, Duration time = 0s) {
    const Instant now(time);
    ServiceOperation operation(task, units, now + 100s);
    auto out = operation.step(UnitOperation::Tick{}, now);
    while (!out.verdict)
      out = out.checks_package_lock ? operation.on_package_lock(is_locked, now)
                                    : operation.step(states.at(out.requests.back().unit), now);
    units.upgrade = operation.upgrade();
    return out;
  }

  executor::ServiceUnits units{.members = {"db.service", "db@a.service"}, .is_guarded = true, .is_permitted = true};
  std::map<std::string, systemd::UnitState> states;
  bool is_locked = false;
};

/// The start of the same units. Each job ends at once.
struct StartingDatabase : Database {
  /// Runs the start to its verdict. `on_wait` changes the units while the operation waits.
  ServiceOperation::Verdict start(const std::function<void()>& on_wait = [] {}) {
    ServiceOperation operation(Task::start, units, now + 100s);
    auto out = operation.step(UnitOperation::Tick{}, now);
    while (!out.verdict) {
      if (out.requests.empty() || !out.requests.back().needs_reply) {
        on_wait();
        now = operation.next_deadline().value();
        out = operation.step(UnitOperation::Tick{}, now);
      } else if (auto& state = states.at(out.requests.back().unit);
                 out.requests.back().call == UnitOperation::Call::start) {
        state.active_state = "active";
        (void)operation.step(UnitOperation::JobQueued{"job"}, now);
        out = operation.step(UnitOperation::JobRemoved{"job", "done"}, now);
      } else {
        out = operation.step(state, now);
      }
    }
    return *out.verdict;
  }

  Instant now;
};

}  // namespace

TEST_CASE_METHOD(Database, "A service counts as stopped only if no member has processes") {
  CHECK(run(Task::probe).verdict->rc == model::ocf_not_running);
  states["db@a.service"].has_processes = true;
  CHECK(run(Task::probe).verdict->rc == model::ocf_error);
  states["db@a.service"].kill_mode = "process";
  CHECK(run(Task::probe).verdict->rc == model::ocf_not_running);
  states["db@a.service"].active_state = "active";
  states["db.service"].load_state = "not-found";
  CHECK(run(Task::probe).verdict->rc == model::ocf_error);
}

TEST_CASE_METHOD(Database, "A probe ignores a start job that the guard will skip") {
  states["db.service"].has_job = true;
  units.is_permitted = false;
  CHECK(run(Task::probe).verdict->rc == model::ocf_error);
  states["db.service"].drop_in_paths = {unit_guard::guard_path("db.service")};
  CHECK(run(Task::probe).verdict->rc == model::ocf_not_running);
  units.is_permitted = true;
  CHECK(run(Task::probe).verdict->rc == model::ocf_error);
}

TEST_CASE_METHOD(Database, "The wait for a package upgrade ends after ten minutes") {
  is_locked = true;
  CHECK(run(Task::monitor).verdict->rc == model::ocf_ok);
  CHECK(run(Task::monitor, 9min).verdict->rc == model::ocf_ok);
  const auto out = run(Task::monitor, 10min);
  CHECK(out.verdict->rc != model::ocf_ok);
  CHECK(out.verdict->reason.is(msg::unit_guard::upgrade_too_long));
}

TEST_CASE_METHOD(Database, "A service is started once after a package upgrade") {
  is_locked = true;
  CHECK(run(Task::monitor).requests.empty());
  is_locked = false;
  CHECK(run(Task::monitor).requests.size() == 2);
  CHECK(run(Task::monitor).verdict->rc != model::ocf_ok);
}

TEST_CASE_METHOD(Database, "A start that hangs after a package upgrade fails") {
  units.upgrade = executor::UpgradeWait{Instant(), true};
  for (auto& [id, state] : states) state.has_job = true;
  CHECK(run(Task::monitor, 24min).verdict->rc == model::ocf_ok);
  CHECK(run(Task::monitor, 25min).verdict->rc == model::ocf_error);
}

TEST_CASE_METHOD(Database, "A wrapper probes a later instance unless that is a resource of its own") {
  states["db.service"].consists_of = {"db@b.service"};
  states["db@b.service"].id = "db@b.service";
  states["db@b.service"].active_state = "active";
  CHECK(run(Task::probe).verdict->rc == model::ocf_error);
  units.foreign_instances = {"db@b.service"};
  CHECK(run(Task::probe).verdict->rc == model::ocf_not_running);
}

TEST_CASE_METHOD(Database, "A running package manager does not hide a crash") {
  is_locked = true;
  states["db.service"].active_state = "active";
  states["db@a.service"].active_state = "failed";
  states["db@a.service"].result = "signal";
  CHECK(run(Task::monitor).verdict->rc == model::ocf_error);
}

TEST_CASE_METHOD(Database, "A stop withdraws the start permission before it calls systemd") {
  const auto out = ServiceOperation(Task::stop, units, Instant(100s)).step(UnitOperation::Tick{}, {});
  CHECK(out.ends_override);
  CHECK(out.drop_ins == decltype(out.drop_ins){{"db.service", ""}});
}

TEST_CASE_METHOD(StartingDatabase, "The members of a resource share one settle time") {
  SECTION("both stay active") {
    CHECK(start().rc == model::ocf_ok);
    CHECK(now == Instant(2s));
  }
  SECTION("one exits") {
    const auto verdict = start([&] { states["db.service"].active_state = "failed"; });
    CHECK(!verdict.reason.find(msg::executor::unit_stopped_after_start).empty());
  }
  SECTION("one is restarted") {
    CHECK(start([&] { states["db@a.service"].invocation_id = "second"; }).rc == model::ocf_error);
  }
}

TEST_CASE_METHOD(StartingDatabase, "A unit that another one follows leaves its settle time to the monitors") {
  units.starts_early = true;
  CHECK(start().settles_at == Instant(2s));
  CHECK(now == Instant());
}

TEST_CASE_METHOD(StartingDatabase, "The last unit waits for the earlier ones, even if it has no new process") {
  for (auto& [id, state] : states) state.sub_state = "exited";
  units.earlier_units_settle_at = Instant(1500ms);
  CHECK(start().rc == model::ocf_ok);
  CHECK(now == Instant(1500ms));
}

TEST_CASE_METHOD(Database, "An exit during the settle time fails the start, even during a package upgrade") {
  is_locked = true;
  states["db.service"].active_state = "active";
  units.is_settling = true;
  const auto verdict = run(Task::monitor).verdict.value();
  CHECK(verdict.fails_start);
  CHECK(verdict.rc == model::ocf_error);
  states["db@a.service"].active_state = "active";
  CHECK_FALSE(run(Task::monitor).verdict->fails_start);
}

TEST_CASE_METHOD(Database, "A stop kills a member once, and only after the delay") {
  const bool has_delay = GENERATE(false, true);
  if (has_delay) units.kill_delay = 10s;
  ServiceOperation stop(Task::stop, units, Instant(100s));
  CHECK(stop.step(UnitOperation::Tick{}, {}).polls.empty());
  CHECK(stop.next_deadline() == (has_delay ? std::optional(Instant(10s)) : std::nullopt));
  CHECK(stop.step(UnitOperation::Tick{}, Instant(9s)).polls.empty());
  CHECK(stop.step(UnitOperation::Tick{}, Instant(10s)).polls.size() == (has_delay ? 2 : 0));
  auto& hung = states["db@a.service"];
  hung.sub_state = "stop-sigterm";
  const auto out = stop.on_poll(hung);
  CHECK(out.kills.size() == (has_delay ? 1 : 0));
  CHECK_FALSE(out.verdict);
  CHECK(stop.on_poll(hung).kills.empty());
}

TEST_CASE("Only the processes that systemd would kill are killed early") {
  using executor::KillScope;
  const auto scope_with = [](auto member, auto value) {
    systemd::UnitState state;
    state.id = "db.service";
    state.sub_state = "stop-sigterm";
    state.*member = value;
    return executor::kill_scope(state);
  };
  using State = systemd::UnitState;
  for (const auto* phase : {"stop", "stop-sigterm", "final-sigterm"})
    CHECK(scope_with(&State::sub_state, phase) == KillScope::all);
  for (const auto* phase : {"running", "stop-post", "dead"})
    CHECK(scope_with(&State::sub_state, phase) == KillScope::none);
  CHECK(scope_with(&State::kill_mode, "process") == KillScope::main_process);
  CHECK(scope_with(&State::kill_mode, "none") == KillScope::none);
  CHECK(scope_with(&State::type, "oneshot") == KillScope::none);
  CHECK(scope_with(&State::remains_after_exit, true) == KillScope::none);
  CHECK(scope_with(&State::sends_sigkill, false) == KillScope::none);
}

TEST_CASE("A guard is read back as it was written, and doubles the backslashes in its pattern") {
  const unit_guard::Guard guard{"a\\x2db.service", {"a\\x2db@1.service", "a\\x2db@2.service"}, GENERATE(false, true)};
  CHECK(unit_guard::parse_guard(unit_guard::guard_text(guard)) == guard);
  CHECK(unit_guard::guard_text(guard).find("/a\\\\x2db.service.d/zz-relevo.*") != std::string::npos);
}

}  // namespace service_operation_test

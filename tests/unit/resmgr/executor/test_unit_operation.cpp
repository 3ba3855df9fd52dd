// Operations on systemd units: the calls that each one makes, and its verdict. tests/system/services uses a real
// systemd.
#include <catch2/catch.hpp>

#include "resmgr/executor/outcome.hpp"
#include "resmgr/executor/unit_operation.hpp"
#include "resmgr/model/unit_name.hpp"
#include "resmgr/unit_guard/guard.hpp"

namespace unit_operation_test {
namespace {

using namespace std::chrono_literals;
using relevo::executor::UnitOperation;
using relevo::systemd::CallError;
using relevo::systemd::UnitState;
using Task = UnitOperation::Task;

UnitState web_unit(const std::string& active, const std::string& sub = "running") {
  UnitState state;
  state.id = "web.service";
  state.load_state = "loaded";
  state.active_state = active;
  state.sub_state = sub;
  state.restart = "no";
  return state;
}

UnitState with_drop_in(UnitState state) {
  state.drop_in_paths = {relevo::unit_guard::drop_in_path(state.id)};
  state.before = {"relevo-units.target"};
  return state;
}

UnitState with_job(UnitState state) {
  state.has_job = true;
  return state;
}

CallError lost_connection() { return {CallError::Kind::disconnected, relevo::verbatim("connection reset")}; }

/// Steps an operation on the alias www.service, and describes each output in a few words.
class Driver {
 public:
  explicit Driver(Task task, bool is_member = false)
      : operation_(task, "www.service", relevo::Instant(100s), is_member) {
    feed(UnitOperation::Tick{});
  }

  std::string feed(const UnitOperation::Input& input) {
    last_ = operation_.step(input, now_);
    std::string text;
    if (last_.drop_in)
      text = last_.drop_in->empty()                                ? "remove "
             : last_.drop_in->find("Before=") != std::string::npos ? "order "
                                                                   : "write ";
    text += std::array{"", "query", "start", "stop", "reload", "unorder", "reset", "reload later"}.at(
        static_cast<std::size_t>(last_.call));
    if (last_.verdict) text += "=" + std::to_string(last_.verdict->rc);
    return text;
  }
  std::string wait() {
    REQUIRE(operation_.next_deadline());
    now_ = operation_.next_deadline().value_or(now_);
    return feed(UnitOperation::Tick{});
  }
  /// Runs a start until systemd has accepted the job.
  void queue_start() {
    REQUIRE(feed(web_unit("inactive")) == "order query");
    REQUIRE(feed(web_unit("inactive")) == "start");
    feed(UnitOperation::JobQueued{"job"});
  }
  [[nodiscard]] std::string reason() const { return last_.verdict ? last_.verdict->reason.text() : ""; }
  [[nodiscard]] const UnitOperation& operation() const { return operation_; }
  [[nodiscard]] relevo::Duration elapsed() const { return now_.time_since_epoch(); }

 private:
  UnitOperation operation_;
  UnitOperation::Output last_;
  relevo::Instant now_;
};

}  // namespace

TEST_CASE("the recovery of a failed unit waits for no daemon-reload") {
  const auto crashed = with_drop_in(web_unit("failed"));
  CHECK(Driver(Task::stop).feed(crashed) == "remove reload later=0");
  Driver start(Task::start);
  CHECK(start.feed(crashed) == "order reset");
  CHECK(start.feed(web_unit("inactive")) == "start");
}

TEST_CASE("units: names are completed and escaped as by systemctl", "[executor]") {
  using relevo::model::full_unit_name;
  CHECK(full_unit_name("php8.2-fpm") == "php8.2-fpm.service");
  CHECK(full_unit_name("worker@a:b") == "worker@a:b.service");
  CHECK(full_unit_name("worker@a b") == "worker@a\\x20b.service");
  for (const auto* name : {"srv-a\\x2db.mount", "-.mount", "a.automount", "a.swap", "a.socket", "a.timer", "a.target"})
    CHECK(full_unit_name(name) == name);
}

TEST_CASE("units: a start succeeds after the service has stayed active for the settle time", "[executor]") {
  Driver start(Task::start);
  auto restarting = web_unit("inactive");
  restarting.restart = "always";
  CHECK(start.feed(restarting) == "order query");
  CHECK(start.operation().unit() == "web.service");
  CHECK(start.feed(restarting) == "reload");
  CHECK(start.feed(UnitOperation::Reloaded{}) == "query");
  CHECK(start.feed(web_unit("inactive")) == "start");
  CHECK(start.feed(UnitOperation::JobQueued{"job"}).empty());
  CHECK(start.feed(UnitOperation::JobRemoved{"other", "failed"}).empty());
  CHECK(start.feed(UnitOperation::JobRemoved{"job", "done"}) == "query");
  CHECK(start.feed(web_unit("active")) == "order reload");
  CHECK(start.feed(UnitOperation::Reloaded{}) == "query");
  CHECK(start.feed(with_drop_in(web_unit("active"))).empty());
  CHECK(start.wait() == "query");
  CHECK(start.feed(with_drop_in(web_unit("active"))) == "=0");
  CHECK(start.elapsed() == UnitOperation::settle_time);
}

TEST_CASE("units: a start fails if the service is skipped, exits or is restarted", "[executor]") {
  Driver start(Task::start);
  start.queue_start();
  start.feed(UnitOperation::JobRemoved{"job", "done"});
  SECTION("skipped") {
    CHECK(start.feed(web_unit("inactive")) == "=1");
    CHECK(start.reason().find("condition") != std::string::npos);
  }
  SECTION("exited") {
    start.feed(with_drop_in(web_unit("active")));
    CHECK(start.feed(UnitOperation::UnitChanged{"web.service"}) == "query");
    auto failed = web_unit("failed");
    failed.result = "exit-code";
    failed.exit_status = 3;
    CHECK(start.feed(failed) == "=1");
    CHECK(start.reason() ==
          "web.service stopped immediately after starting (exit code 3). See 'journalctl -u web.service'");
  }
  SECTION("restarted") {
    auto running = with_drop_in(web_unit("active"));
    start.feed(running);
    start.wait();
    running.invocation_id = "second";
    CHECK(start.feed(running) == "=1");
  }
}

TEST_CASE("units: a lost connection is retried, and a lost job signal changes no result", "[executor]") {
  Driver monitor(Task::monitor);
  CHECK(monitor.feed(lost_connection()).empty());
  CHECK(monitor.operation().timeout_reason().text() == "connection reset");
  CHECK(monitor.wait() == "query");
  CHECK(monitor.feed(with_drop_in(web_unit("active"))) == "order =0");

  Driver stop(Task::stop);
  CHECK(stop.feed(web_unit("active")) == "remove stop");
  CHECK(stop.feed(lost_connection()).empty());
  CHECK(stop.wait() == "query");
  CHECK(stop.feed(web_unit("active")) == "stop");
  stop.feed(UnitOperation::JobQueued{"job"});
  stop.feed(UnitOperation::Disconnected{});
  CHECK(stop.wait() == "query");
  CHECK(stop.feed(web_unit("inactive")) == "=0");
}

TEST_CASE("units: a stop that waits for the resource manager's own stop is released by a reload", "[executor]") {
  Driver stop(Task::stop);
  const auto waiting = with_job(with_drop_in(web_unit("active")));
  CHECK(stop.feed(waiting) == "remove stop");
  stop.feed(UnitOperation::JobQueued{"job"});
  CHECK(stop.wait() == "query");
  CHECK(stop.feed(waiting) == "reload");
  CHECK(stop.feed(UnitOperation::Reloaded{}) == "query");
  CHECK(stop.feed(with_job(web_unit("deactivating"))).empty());
  CHECK(stop.feed(UnitOperation::JobRemoved{"job", "failed"}) == "query");
  CHECK(stop.feed(web_unit("active")) == "=1");
}

TEST_CASE("units: a service that has ended has failed while systemd still stops its other processes", "[executor]") {
  auto crashed = web_unit("deactivating", "stop-sigterm");
  crashed.result = "signal";
  CHECK(Driver(Task::monitor).feed(crashed) == "=1");
  CHECK(Driver(Task::probe).feed(crashed) == "=1");
  auto terminated = crashed;
  terminated.result = "success";
  CHECK(Driver(Task::monitor).feed(terminated) == "=1");
  // `systemctl restart` passes through the same state, but with a job.
  CHECK(Driver(Task::monitor).feed(with_job(terminated)) == "=0");
}

TEST_CASE("units: a socket whose stop job does not run is released from its ordering", "[executor]") {
  Driver stop(Task::stop);
  auto waiting = with_job(web_unit("active"));
  waiting.before = {"sockets.target"};
  CHECK(stop.feed(waiting) == "remove stop");
  stop.feed(UnitOperation::JobQueued{"job"});
  while (stop.wait() == "query" && stop.elapsed() < 3s) CHECK(stop.feed(waiting).empty());
  CHECK(stop.feed(waiting) == "unorder");
}

TEST_CASE("units: a probe never reports a unit as stopped that runs or is about to run", "[executor]") {
  const auto probe = [](const UnitState& state) { return Driver(Task::probe).feed(state); };
  for (const auto* active : {"active", "reloading", "refreshing"}) CHECK(probe(web_unit(active)) == "order reload=0");
  CHECK(probe(with_job(web_unit("inactive"))) == "=0");
  CHECK(probe(web_unit("deactivating")) == "=0");
  CHECK(probe(web_unit("activating", "auto-restart")) == "=1");
  CHECK(probe(web_unit("activating", "auto-restart-queued")) == "=1");
  CHECK(probe(web_unit("failed")) == "remove =7");
  CHECK(probe(with_drop_in(web_unit("inactive"))) == "remove reload=7");
  auto deleted = web_unit("active");
  deleted.load_state = "not-found";
  CHECK(probe(deleted) == "order reload=0");
  deleted.active_state = "inactive";
  CHECK(probe(deleted) == "remove =5");
  CHECK(Driver(Task::stop).feed(deleted) == "remove =0");
}

TEST_CASE("units: the drop-in has no ordering that would form a cycle", "[executor]") {
  auto late = web_unit("active");
  late.after = {"multi-user.target"};
  CHECK(Driver(Task::probe).feed(late) == "write reload=0");
}

TEST_CASE("units: a member of a service delays no other unit by a daemon-reload", "[executor]") {
  Driver start(Task::start, true);
  start.queue_start();
  start.feed(UnitOperation::JobRemoved{"job", "done"});
  CHECK(start.feed(web_unit("active")) == "order reload later=0");
  CHECK(Driver(Task::monitor, true).feed(web_unit("active")) == "order reload later=0");

  Driver stop(Task::stop, true);
  CHECK(stop.feed(with_drop_in(web_unit("active"))) == "remove stop");
  stop.feed(UnitOperation::JobQueued{"job"});
  CHECK(stop.wait() == "query");
  CHECK(stop.feed(with_job(with_drop_in(web_unit("deactivating")))).empty());
  CHECK(stop.feed(UnitOperation::JobRemoved{"job", "done"}) == "query");
  CHECK(stop.feed(with_drop_in(web_unit("inactive"))) == "reload later=0");
}

TEST_CASE("units: a start whose job a shutdown has replaced does not wait for the resource manager", "[executor]") {
  Driver start(Task::start);
  start.queue_start();
  CHECK(start.feed(UnitOperation::JobRemoved{"job", "canceled"}) == "query");
  CHECK(start.feed(with_job(with_drop_in(web_unit("activating")))) == "write reload");
  CHECK(start.feed(UnitOperation::Reloaded{}) == "query");
  CHECK(start.feed(web_unit("inactive")) == "=1");
}

}  // namespace unit_operation_test

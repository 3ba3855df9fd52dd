// Tests for fence devices in the executor: when their agents run, their input, and the meaning of their exit codes.
#include <catch2/catch.hpp>

#include "common/base/text.hpp"
#include "resmgr/executor/fence_agent.hpp"
#include "resmgr/executor/outcome.hpp"
#include "resmgr/model/fence_parameters.hpp"
#include "resmgr/model/ocf.hpp"
#include "tests/unit/resmgr/executor/script.hpp"

using namespace relevo;
using namespace relevo::executor;
using namespace relevo::executor::testing;
using namespace std::chrono_literals;

namespace {

Operation of_device(const char* task, milliseconds interval = 0ms) {
  auto op = operation("power", task, interval);
  op.klass = "stonith";
  op.provider.clear();
  op.type = "fence_pdu";
  op.parameters = {{"ip", "pdu1"}, {"passwd", "hunter2"}, {"pcmk_host_list", "n2"}};
  if (is_fence_call(op)) op.meta = {{"target", "n2"}, {"port", "7"}, {"call", "1"}};
  return op;
}

constexpr const char* describes_itself = R"(<?xml version="1.0" ?>
<resource-agent name="fence_pdu"><parameters><parameter name="plug"/><parameter name="ip"/></parameters>
<actions><action name="on"/><action name="off"/><action name="list"/><action name="monitor"/></actions></resource-agent>)";

/// An executor fixture in which the device has started and the agent's metadata is cached.
struct Asked : Script {
  explicit Asked(const char* metadata = describes_itself) {
    execute(of_device("start"));
    said(metadata);
    done(0);
  }
  std::string said(const char* out, int exit_code = 0, const char* err = "") {
    ChildDone d;
    d.token = spawned.back().token;
    d.exit_code = exit_code;
    d.out = out;
    d.err = err;
    return feed(d);
  }
};

}  // namespace

TEST_CASE("executor: a fence device starts when its agent's monitor action succeeds", "[executor]") {
  Script s;
  CHECK(s.execute(of_device("start")) == "run power start");
  CHECK(s.spawned.back().arguments == std::vector<std::string>{"-o", "metadata"});
  CHECK(s.spawned.back().input.empty());
  CHECK(s.done(0) == "run power start");
  CHECK(s.spawned.back().arguments.empty());
  CHECK(s.spawned.back().input == "action=monitor\nip=pdu1\npasswd=hunter2\n");
  CHECK(s.done(0) == "power start rc=0 status=0");
  CHECK(s.core.actives().size() == 1);
}

TEST_CASE("executor: a probe of a fence device only caches the agent's metadata", "[executor]") {
  Script missing;
  CHECK(missing.execute(of_device("monitor")) == "run power monitor");
  CHECK(missing.spawned.back().arguments == std::vector<std::string>{"-o", "metadata"});
  ChildDone not_found;
  not_found.token = missing.spawned.back().token;
  not_found.found = not_found.started = false;
  CHECK(missing.feed(not_found) == "power monitor rc=7 status=0");
  Asked asked;
  CHECK(asked.execute(of_device("monitor")) == "power monitor rc=0 status=0");
  CHECK(asked.execute(of_device("stop")) == "power stop rc=0 status=0");
  CHECK(asked.core.actives().empty());
  CHECK(asked.execute(of_device("monitor")) == "power monitor rc=7 status=0");
}

TEST_CASE("executor: a fence device is monitored until it is stopped", "[executor]") {
  Asked s;
  CHECK(s.execute(of_device("monitor", 60s)) == "run power monitor");
  CHECK(s.done(0) == "power monitor rc=0 status=0");
  CHECK(s.after(60s) == "run power monitor");
  CHECK(s.done(1) == "run power monitor");  // retried, because some devices allow only one connection
  CHECK(s.done(1) == "power monitor rc=1 status=0");
  CHECK(s.execute(of_device("stop")) == "power stop rc=0 status=0");
  CHECK(s.after(60s).empty());
}

TEST_CASE("executor: a fence agent receives the target in its host parameter, on standard input only", "[executor]") {
  Asked s;
  CHECK(s.execute(of_device("off")) == "run power off");
  const auto& spawn = s.spawned.back();
  CHECK(spawn.input == "action=off\nip=pdu1\nnodename=n2\npasswd=hunter2\nplug=7\n");
  CHECK(spawn.arguments.empty());
  CHECK(spawn.environment.size() == 3);
  CHECK(s.done(0) == "power off rc=0 status=0");
  CHECK(s.core.actives().size() == 1);

  auto op = of_device("off");
  op.parameters["pcmk_host_argument"] = "uuid";
  op.parameters["pcmk_off_action"] = "on";
  CHECK(input_of(op, {}) == "action=on\nip=pdu1\nnodename=n2\npasswd=hunter2\nuuid=7\n");
  op.parameters["pcmk_host_argument"] = "none";
  CHECK(input_of(op, {}) == "action=on\nip=pdu1\nnodename=n2\npasswd=hunter2\n");
  op.parameters["ip"] = "pdu1\naction=off";
  CHECK_FALSE(input_of(op, {}));
}

TEST_CASE("executor: an action that the fence agent's metadata does not list is not run", "[executor]") {
  Asked s;
  CHECK(s.execute(of_device("reboot")) == "power reboot rc=3 status=3");
  CHECK(s.results.back().exit_reason.text() == "fence_pdu does not support the action 'reboot'");
  Asked silent("no XML");
  CHECK(silent.execute(of_device("reboot")) == "run power reboot");  // requests the metadata again
  CHECK(silent.done(1) == "run power reboot");
  CHECK(silent.spawned.back().input.starts_with("action=reboot\n"));
}

TEST_CASE("executor: the list action reports whether the target is listed, and status whether it is powered on",
          "[executor]") {
  const auto answer = [](const char* task, const char* out, int exit_code) {
    ChildDone d;
    d.exit_code = exit_code;
    d.out = out;
    const auto op = of_device(task);
    return outcome_of(fence_to_ocf_result(d, op), op).rc;
  };
  CHECK(answer("list", "6,n1\n7,other\n", 0) == model::ocf_ok);
  CHECK(answer("list", "a1b2, N2 ,ON\n", 0) == model::ocf_ok);
  CHECK(answer("list", "6,n1\n77,n22\n", 0) == model::ocf_not_running);
  CHECK(answer("list", "7\n", 1) == model::ocf_error);
  CHECK(answer("status", "", 0) == model::ocf_ok);
  CHECK(answer("status", "", 2) == model::ocf_not_running);
  CHECK(answer("status", "", 1) == model::ocf_error);
  CHECK(answer("off", "", 2) == model::ocf_error);
}

TEST_CASE("executor: the exit reason of a failed fence agent is its first error, or else its last line", "[executor]") {
  Asked s;
  s.execute(of_device("off"));
  s.said("", 1,
         "2026-01-02 03:04:05,678 ERROR: Failed: no such plug\n\n"
         "2026-01-02 03:04:05,679 ERROR: Please use '-h' for usage\n");
  CHECK(s.results.back().exit_reason.text() == "Failed: no such plug");
  s.execute(of_device("off"));
  s.said("", 1, "Traceback:\n  File x\nModuleNotFoundError: No module named 'y'\n");
  CHECK(s.results.back().exit_reason.text() == "ModuleNotFoundError: No module named 'y'");
}

TEST_CASE("executor: a missing fence agent is reported as not installed", "[executor]") {
  Script s;
  s.execute(of_device("off"));
  ChildDone d;
  d.token = s.spawned.back().token;
  d.found = d.started = false;
  CHECK(s.feed(d) == "power off rc=5 status=7");
}

TEST_CASE("executor: a fence call and the device's own operations do not wait for each other", "[executor]") {
  Asked s;
  CHECK(s.execute(of_device("off")) == "run power off");
  const auto fence = s.spawned.back().token.value;
  CHECK(s.execute(of_device("stop")) == "power stop rc=0 status=0");
  CHECK(s.execute(of_device("start")) == "run power start");
  CHECK(s.done(0, fence) == "power off rc=0 status=0");
  // The start is still reading the metadata again. The call uses the cached copy.
  CHECK(s.execute(of_device("off")) == "run power off");
  CHECK(s.spawned.back().input.starts_with("action=off\n"));
  CHECK(s.feed(Execute{of_device("stop"), true}).starts_with("kill"));
  CHECK(s.done(0) == "power off rc=0 status=0");
}

TEST_CASE("executor: a repeated monitor of a device is skipped while a fence call runs", "[executor]") {
  Asked s;
  s.execute(of_device("monitor", 60s));
  s.done(0);
  s.execute(of_device("off"));
  CHECK(s.after(60s).empty());
  CHECK(s.done(0) == "power off rc=0 status=0");
  CHECK(s.after(60s) == "run power monitor");
}

TEST_CASE("executor: a queued fence call gets its whole timeout and sets no timer", "[executor]") {
  Asked s;
  s.execute(of_device("off"));
  CHECK(s.execute(of_device("on")).empty());
  CHECK_FALSE(s.core.next_deadline());
  CHECK(s.core.busy() == 2);
  s.after(100s);
  CHECK(s.done(0) == "power off rc=0 status=0 | run power on");
  CHECK(s.spawned.back().timeout == 20s);
  s.done(0);
  CHECK(s.results.back().queue_time == 100s);
}

TEST_CASE("executor: a queued attempt of a fence is not run after the same call has succeeded", "[executor]") {
  const auto call = [](const char* task, const char* key, const char* target) {
    auto op = of_device(task);
    op.transition_key = key;
    op.meta["target"] = target;
    return op;
  };
  Asked s;
  CHECK(s.execute(call("off", "a", "n1")) == "run power off");
  for (int attempt = 0; attempt < 2; ++attempt) CHECK(s.execute(call("off", "a", "n1")).empty());
  CHECK(s.done(1).ends_with("| run power off"));
  CHECK(s.done(0) == "power off rc=0 status=0 | power off rc=0 status=0");

  for (const auto& other : {call("off", "b", "n1"), call("off", "a", "n2"), call("on", "a", "n1")}) {
    CHECK(s.execute(call("off", "a", "n1")) == "run power off");
    CHECK(s.execute(other).empty());
    CHECK(s.done(0) == "power off rc=0 status=0 | run power " + other.task);
    s.done(0);
  }
}

TEST_CASE("executor: cancelling drops the fence calls that have not reached the device", "[executor]") {
  const auto call = [](const char* key) {
    auto op = of_device("off");
    op.transition_key = key;
    return op;
  };
  Asked s;
  CHECK(s.execute(call("a")) == "run power off");
  for (const auto* key : {"a", "b", "c"}) CHECK(s.execute(call(key)).empty());
  CHECK(s.feed(CancelFenceCalls{"b"}) == "power off rc=193 status=1");
  CHECK(s.results.back().operation.transition_key == "b");
  CHECK(s.feed(CancelFenceCalls{}) == "power off rc=193 status=1 | power off rc=193 status=1");
  CHECK(s.done(0) == "power off rc=0 status=0");

  CHECK(s.execute(call("d")) == "run power off");
  CHECK(s.feed(CancelFenceCalls{"d"}).empty());
  CHECK(s.feed(CancelFenceCalls{"d", true}).starts_with("kill "));
  CHECK(s.done(0) == "power off rc=193 status=1");

  Script reading_metadata;
  reading_metadata.execute(call("a"));
  CHECK(reading_metadata.feed(CancelFenceCalls{"a"}) == "kill 1");
  CHECK(reading_metadata.done(0) == "power off rc=193 status=1");
}

TEST_CASE("executor: a fence call from an earlier release still waits for its start delay", "[executor]") {
  Asked s;
  auto op = of_device("off");
  op.start_delay = 5s;
  CHECK(s.execute(op).empty());
  CHECK(s.core.next_deadline() == s.now + 5s);
  CHECK(s.after(5s) == "run power off");
}

TEST_CASE("executor: a fence call interrupts a power check that occupies the device", "[executor]") {
  Asked s(R"(<resource-agent><actions><action name="off"/><action name="reboot"/><action name="status"/>
             <action name="monitor"/></actions></resource-agent>)");
  auto check = of_device("status");
  check.meta["purpose"] = model::call_purpose::check_power;
  CHECK(s.execute(check) == "run power status");
  CHECK(s.execute(check).empty());
  CHECK(s.execute(of_device("off")).starts_with("kill"));
  CHECK(s.done(2) == "power status rc=193 status=1 | run power off");
  CHECK_FALSE(s.results.back().operation.meta.contains(model::power_off_mark));
}

TEST_CASE("executor: the agent's own timeouts are turned off unless disable_timeout is configured", "[executor]") {
  FenceAgent agent;
  auto op = of_device("off");
  CHECK_THAT(*input_of(op, agent), !Catch::Contains("disable_timeout"));
  agent.parameters["disable_timeout"] = "";
  CHECK_THAT(*input_of(op, agent), Catch::Contains("\ndisable_timeout=true\n"));
  op.parameters["disable-timeout"] = "0";
  CHECK_THAT(*input_of(op, agent), !Catch::Contains("disable_timeout"));
}

TEST_CASE("executor: a cluster-glue plugin runs through the stonith program", "[executor]") {
  const auto command = [](const char* task) {
    Script s;
    auto op = of_device(task);
    op.type = "external/ipmi";
    s.execute(op);
    const auto& spawn = s.spawned.at(0);
    CHECK(spawn.environment.at("passwd") == "hunter2");
    CHECK_FALSE(spawn.environment.contains("pcmk_host_list"));
    return spawn.program + " " + join(spawn.arguments, " ");
  };
  CHECK(command("start") == "/usr/sbin/stonith -t external/ipmi -E -S");
  CHECK(command("list") == "/usr/sbin/stonith -t external/ipmi -E -l");
  CHECK(command("reboot") == "/usr/sbin/stonith -t external/ipmi -E -T reset -- 7");
}

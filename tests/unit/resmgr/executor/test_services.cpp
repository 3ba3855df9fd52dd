// Tests for resources of the classes systemd, lsb and service: the command for each operation, and the translation of
// its exit status into an OCF code.
#include <catch2/catch.hpp>

#include "resmgr/executor/outcome.hpp"
#include "resmgr/executor/services.hpp"
#include "resmgr/model/ocf.hpp"
#include "tests/unit/resmgr/executor/script.hpp"

using namespace relevo;
using namespace relevo::executor;
using namespace relevo::executor::testing;

namespace {

Operation service(const char* klass, const char* type, const char* task) {
  auto op = operation("web", task);
  op.klass = klass;
  op.provider.clear();
  op.type = type;
  return op;
}

std::string command(const Operation& op) {
  const auto made = command_of(op);
  std::string text = made.program;
  for (const auto& argument : made.arguments) text += " " + argument;
  return text;
}

int code(const Operation& op, int exit_code, const std::string& out = "") {
  ChildDone done;
  done.exit_code = exit_code;
  done.out = out;
  return outcome_of(to_ocf_result(done, op), op).rc;
}

}  // namespace

TEST_CASE("executor: a unit needs no program, and its result is not translated", "[executor]") {
  Script s;
  CHECK(s.execute(service("systemd", "-.mount", "monitor")) == "run web monitor");
  CHECK(s.spawned.back().program.empty());
  ChildDone done;
  done.is_unit_result = true;
  done.exit_code = model::ocf_error;
  CHECK(to_ocf_result(done, service("service", "nginx", "monitor")).exit_code == model::ocf_error);
}

TEST_CASE("executor: a cibsecret placeholder fails a start and a fence call, but not a stop", "[executor]") {
  Script s;
  auto op = operation("db", "start");
  op.parameters["password"] = "lrm://";
  CHECK(s.execute(op) == "db start rc=6 status=0");
  CHECK(s.results.back().exit_reason.text().find("relevo secret set db password") != std::string::npos);
  op.task = "stop";
  CHECK(s.execute(op) == "run db stop");
  CHECK(s.last.notes.size() == 1);
  op.klass = "stonith";
  op.task = "reboot";
  CHECK(s.execute(op) == "db reboot rc=6 status=0");
}

TEST_CASE("executor: the exit status of an init script is translated into an OCF code", "[executor]") {
  const auto look = service("lsb", "nginx", "monitor");
  CHECK(command(look) == "/etc/init.d/nginx status");
  CHECK(command(service("lsb", "nginx", "start")) == "/etc/init.d/nginx start");
  CHECK(code(look, 0) == model::ocf_ok);
  for (const int down : {1, 2, 3}) CHECK(code(look, down) == model::ocf_not_running);
  CHECK(code(look, 4) == model::ocf_error);
  CHECK(code(service("lsb", "nginx", "start"), 5) == model::ocf_not_installed);
}

TEST_CASE("executor: the service class runs /usr/sbin/service and translates its exit status", "[executor]") {
  const auto look = service("service", "nginx", "monitor");
  CHECK(command(look) == "/usr/sbin/service nginx status");
  CHECK(command(service("service", "nginx", "stop")) == "/usr/sbin/service nginx stop");
  CHECK(code(look, 0) == model::ocf_ok);
  CHECK(code(look, 3) == model::ocf_not_running);
  CHECK(code(look, 4) == model::ocf_not_installed);
  CHECK(command(service("service", "--status-all", "start")).empty());
}

TEST_CASE("executor: stopping a service that is not installed succeeds", "[executor]") {
  const auto end = [](const char* klass, const char* task, int exit_code, const char* err) {
    ChildDone done;
    done.exit_code = exit_code;
    done.err = err;
    const auto op = service(klass, "nginx", task);
    return outcome_of(to_ocf_result(done, op), op).rc;
  };
  CHECK(end("service", "stop", 5, "Failed to stop nginx.service: Unit nginx.service not loaded.\n") == model::ocf_ok);
  CHECK(end("service", "stop", 1, "Job for nginx.service failed.\n") == model::ocf_error);
  CHECK(end("service", "monitor", 1, "nginx: unrecognized service\n") == model::ocf_not_installed);
  CHECK(end("service", "stop", 1, "nginx: unrecognized service\n") == model::ocf_ok);
}

TEST_CASE("executor: an unsupported service operation fails, and a path is rejected as a service name", "[executor]") {
  Script s;
  CHECK(s.execute(service("systemd", "nginx", "promote")) == "web promote rc=3 status=3");
  CHECK(s.results.back().exit_reason.text() == "the service systemd:nginx does not support the operation 'promote'");
  CHECK(command(service("lsb", "../../bin/sh", "start")).empty());
  CHECK(s.execute(service("lsb", "nginx", "start")) == "run web start");
  CHECK(s.spawned.back().program == "/etc/init.d/nginx");
}

TEST_CASE("executor: the exit reason of a failed service command is the first line of its standard error",
          "[executor]") {
  const auto start = service("lsb", "nginx", "start");
  ChildDone done;
  done.exit_code = 1;
  done.err = "Job for nginx.service failed.\nSee \"systemctl status nginx.service\".\n";
  CHECK(outcome_of(to_ocf_result(done, start), start).reason.text() == "Job for nginx.service failed.");
}
